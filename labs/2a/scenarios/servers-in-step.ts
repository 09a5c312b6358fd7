import { even, scenario, SETTLE_MS } from "raftlab/kit";
import { disconnectLeader } from "../../shared/cluster-steps";

/**
 * The time limit for an election. A program may check its clock only every 100 ms, which leaves it only a few distinct
 * timeouts. Two such servers then time out together in about one round out of three, but almost never 30 times in a
 * row. The limit is longer than usual because this test looks for elections that never end, not for slow ones.
 */
const PATIENCE_MS = 30_000;

/**
 * All servers boot at the same instant, every timer fires exactly on time, and all messages have the same latency. The
 * servers' first random numbers are almost equal too. Only a timeout that is drawn anew for each election keeps the
 * votes from being split forever (Raft §5.2).
 */
export default scenario(
  "servers with identical timing",
  {
    plan: "hold two elections among servers with the same boot time, timers, delays and first random numbers.",
    points: 2,
    goals: ["re-election"],
    servers: 3,
    network: even,
    faults: ["disconnect"],
    bootWithinMs: 1,
    isPunctual: true,
    hasCloseDraws: true,
  },
  async (context) => {
    const { cluster, demands } = context;
    await demands.leader({ graceMs: PATIENCE_MS });
    const leader = await disconnectLeader(context);
    await demands.leader({ graceMs: PATIENCE_MS });
    cluster.reconnect(leader);
    await demands.calm(SETTLE_MS);
  },
);
