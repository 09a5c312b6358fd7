import { reliable, scenario, unreliable } from "raftlab/kit";
import { anotherLeaderCommits, submitMany } from "../../shared/cluster-steps";

/**
 * The network loses 10% of all messages and delays the rest, and leaders change. The cluster must still reach
 * agreement.
 */
export default scenario(
  "agreement with lost messages",
  {
    plan: "commit commands and cut off four leaders in turn while the network loses messages.",
    points: 3,
    goals: ["succession"],
    servers: 5,
    network: unreliable,
    faults: ["disconnect", "lose", "delay"],
  },
  async (context) => {
    const { cluster, demands } = context;
    for (let round = 0; round < 4; round++) {
      await demands.agree("set a");
      const leader = await demands.leader();
      await submitMany(context, leader, "set b", 3);
      cluster.disconnect(leader);
      await demands.agree("set c");
      cluster.reconnect(leader);
    }
    cluster.become(reliable);
    await anotherLeaderCommits(context);
  },
);
