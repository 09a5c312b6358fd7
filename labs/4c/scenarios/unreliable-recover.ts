import { scenario, unreliable } from "raftlab/kit";
import {
  FIVE_CLERKS,
  MAX_RAFT_STATE,
  restarts,
  retryMeetsRestart,
  trafficThenSnapshots,
} from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while messages are lost and all servers crash in the middle of operations.
 * Corresponds to MIT's TestSnapshotUnreliableRecover4C.
 */
export default scenario(
  "snapshots and restarts on an unreliable network",
  {
    plan: "run five clerks through lost messages and restarts of all servers, with snapshots on.",
    points: 7,
    goals: ["compaction", retryMeetsRestart],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "snapshot", "disconnect"],
  },
  (context) => trafficThenSnapshots(context, FIVE_CLERKS, restarts),
);
