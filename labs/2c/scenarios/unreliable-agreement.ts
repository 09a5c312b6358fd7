import { reliable, scenario, unreliable } from "raftlab/kit";
import { anotherLeaderCommits, submitMany } from "../../shared/cluster-steps";

/**
 * The network loses 10% of all messages and delays the rest. The cluster must still agree on concurrent commands (Raft
 * §5.3).
 */
export default scenario(
  "agreement on an unreliable network",
  {
    plan: "submit ten batches of commands while the network loses messages.",
    points: 2,
    goals: ["succession"],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "lose", "delay"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 10; round++) {
      const leader = await demands.leader();
      await submitMany(context, leader, "set a", 4);
      await demands.agree("set b", { by: "majority" });
    }
    cluster.become(reliable);
    await demands.agree("set c");
    await anotherLeaderCommits(context);
  },
);
