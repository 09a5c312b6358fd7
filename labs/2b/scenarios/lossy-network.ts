import { reliable, scenario, unreliable } from "raftlab/kit";

/** The network loses 10% of all messages and delays the rest, and leaders change. The cluster must still reach agreement. */
export default scenario(
  "agreement with lost messages",
  {
    points: 3,
    shows: ["succession"],
    servers: 5,
    network: unreliable,
    quick: 2,
    promises: ["disconnect", "lose", "delay"],
  },
  async ({ cluster, demands }) => {
    for (let round = 0; round < 4; round++) {
      await demands.agree("under loss");
      const leader = await demands.leader();
      for (let i = 0; i < 3; i++) await demands.tryAt(leader, cluster.command("at once"));
      cluster.disconnect(leader);
      await demands.agree("without the leader");
      cluster.reconnect(leader);
    }
    cluster.become(reliable);
    await demands.agree("reliable again");
  },
);
