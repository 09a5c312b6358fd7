import { scenario, unreliable } from "raftlab/kit";
import {
  FIVE_CLERKS,
  MAX_RAFT_STATE,
  partitionsAndRestarts,
  retryMeetsRestart,
  trafficThenSnapshots,
} from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. Corresponds to MIT's TestSnapshotUnreliableRecoverConcurrentPartition4C.
 */
export default scenario(
  "snapshots, restarts and partitions",
  {
    plan: "run five clerks through partitions, lost messages and restarts of all servers, with snapshots on.",
    points: 8,
    goals: ["compaction", retryMeetsRestart],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "partition", "snapshot", "disconnect"],
  },
  (context) => trafficThenSnapshots(context, FIVE_CLERKS, partitionsAndRestarts),
);
