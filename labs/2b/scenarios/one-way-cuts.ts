import { percent, scenario } from "raftlab/kit";
import { anotherLeaderCommits, healAndAgree, sleepBetween, submit } from "../../shared/cluster-steps";

/**
 * Some links work in only one direction while commands are in flight. No committed entry may be duplicated or lost.
 * After the network heals, all servers must agree.
 */
export default scenario(
  "one-way link failures",
  {
    plan: "submit commands while random links work in only one direction, and commit more after healing.",
    points: 3,
    goals: ["succession"],
    servers: 5,
    faults: ["disconnect", "cut"],
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.agree("set a");
    for (let round = 0; round < 15; round++) {
      const [from, to] = cluster.rng.sample(cluster.servers, 2);
      cluster.cut(from, to);
      const leader = cluster.claimant();
      if (leader !== undefined) await submit(context, leader, "set b");
      await sleepBetween(cluster, 20, 400);
      if (cluster.rng.chance(percent(40))) cluster.mend(from, to);
    }
    await healAndAgree(context, "set c");
    await anotherLeaderCommits(context);
  },
);
