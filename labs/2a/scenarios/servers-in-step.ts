import { ELECTION_GRACE_MS, even, scenario } from "raftlab/kit";

/**
 * Time for an election, ms. A program may look at its clock every 100 ms and so choose among a few timeouts only. Then two
 * servers that look at the same instant collide in every third round, and in 30 rounds nearly never. This is longer
 * than the usual bound, because the test is about elections that never end, and not about slow ones.
 */
const PATIENCE_MS = 30_000;

/**
 * All servers boot at the same instant, every timer fires on time, and every message takes equally long. Only a random
 * timeout keeps the votes from being split for ever (Raft §5.2).
 */
export default scenario(
  "servers in step",
  {
    points: 2,
    shows: ["re-election"],
    servers: 3,
    network: even,
    promises: ["disconnect"],
    bootWithinMs: 1,
    isPunctual: true,
    quick: 2,
  },
  async ({ cluster, demands }) => {
    await demands.leader({ graceMs: PATIENCE_MS });
    const leader = await demands.leader();
    cluster.disconnect(leader);
    await demands.leader({ graceMs: PATIENCE_MS });
    cluster.reconnect(leader);
    await demands.calm(ELECTION_GRACE_MS);
  },
);
