import { scenario, unreliable } from "raftlab/kit";
import {
  MAX_RAFT_STATE,
  overwriteBeforeRetry,
  rivalWritesFirst,
  trafficThenSnapshots,
} from "../../shared/replicated/index";

/** Clerks race for the same versions while messages are lost. Corresponds to MIT's TestSnapshotUnreliable4C. */
export default scenario(
  "snapshots on an unreliable network",
  {
    plan: "let five clerks race for one key while the network loses messages, with snapshots on.",
    points: 6,
    goals: ["compaction", rivalWritesFirst("put", "reply")],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "snapshot", "disconnect"],
  },
  (context) => trafficThenSnapshots(context, { clerks: 5, rounds: 6, keys: 1, thinkMs: 10 }, overwriteBeforeRetry),
);
