import { ELECTION_GRACE_MS, percent, scenario, SETTLE_MS } from "raftlab/kit";
import { anotherLeads, sleepBetween } from "../../shared/cluster-steps";

/**
 * Some links work in only one direction. First the leader receives nothing, and then random links fail. No leader is
 * required during these faults, but no term may have two leaders. After the network heals, there must be a leader (Raft
 * §5.2).
 */
export default scenario(
  "one-way link failures",
  {
    plan: "cut links in one direction, first to the leader and then at random, and wait for a leader after healing.",
    points: 5,
    goals: ["re-election"],
    servers: 5,
    faults: ["disconnect", "cut"],
  },
  async (context) => {
    const { cluster, demands } = context;
    const leader = await demands.leader();
    for (const other of cluster.except(leader)) cluster.cut(other, leader);
    await cluster.sleep(ELECTION_GRACE_MS);
    cluster.heal();
    await demands.leader();
    for (let round = 0; round < 12; round++) {
      const [from, to] = cluster.rng.sample(cluster.servers, 2);
      cluster.cut(from, to);
      await sleepBetween(cluster, 50, 300);
      if (cluster.rng.chance(percent(40))) cluster.mend(from, to);
    }
    cluster.heal();
    await anotherLeads(context);
    await demands.calm(SETTLE_MS);
  },
);
