import { reliable, scenario, SETTLE_MS, unreliable } from "raftlab/kit";

/** The network loses 10% of all messages and delays the rest. Elections take longer, but must still succeed. */
export default scenario(
  "elections with lost messages",
  {
    summary: "The test set out to cut off and reconnect three leaders in turn while the network lost messages.",
    points: 6,
    goals: ["re-election"],
    servers: 5,
    network: unreliable,
    faults: ["disconnect", "lose", "delay"],
  },
  async ({ cluster, demands }) => {
    for (let round = 0; round < 3; round++) {
      const leader = await demands.leader();
      cluster.disconnect(leader);
      await demands.leader();
      cluster.reconnect(leader);
      await cluster.sleep(cluster.dice.int(0, 1_000));
    }
    cluster.become(reliable);
    await cluster.sleep(SETTLE_MS);
    await demands.calm(SETTLE_MS);
  },
);
