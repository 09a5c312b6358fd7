import { scenario, unreliable } from "raftlab/kit";
import {
  FIFTEEN_CLERKS,
  MAX_RAFT_STATE,
  retryMeetsRestart,
  separationsAndRestarts,
  trafficThenSnapshots,
} from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. The partitions also separate the clerks. Corresponds to MIT's
 * TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable4C.
 */
export default scenario(
  "snapshots with seven servers, fifteen clerks and all faults",
  {
    plan: "run fifteen clerks through partitions, lost messages and restarts of all servers, with snapshots on.",
    points: 7,
    goals: ["compaction", retryMeetsRestart],
    servers: 7,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["lose", "delay", "crash", "restart", "partition", "snapshot", "disconnect"],
  },
  (context) => trafficThenSnapshots(context, FIFTEEN_CLERKS, separationsAndRestarts),
);
