import { duplicating, reliable, reordering, scenario, SETTLE_MS } from "raftlab/kit";

/** Requests arrive twice and out of order. A duplicate must have no effect (Raft §5.5: RPCs are idempotent). */
export default scenario(
  "elections with duplicated and reordered messages",
  {
    summary:
      "The test set out to cut off and reconnect four leaders in turn while messages arrived twice and out of order.",
    points: 5,
    goals: ["re-election"],
    servers: 5,
    network: { ...duplicating, longPpm: reordering.longPpm, longUs: reordering.longUs },
    faults: ["disconnect", "duplicate", "delay"],
  },
  async ({ cluster, demands }) => {
    for (let round = 0; round < 4; round++) {
      const leader = await demands.leader();
      cluster.disconnect(leader);
      await demands.leader();
      cluster.reconnect(leader);
      await cluster.sleep(cluster.dice.int(0, 500));
    }
    cluster.become(reliable);
    await cluster.sleep(SETTLE_MS);
    await demands.calm(SETTLE_MS);
  },
);
