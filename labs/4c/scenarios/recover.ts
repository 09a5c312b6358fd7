import { scenario } from "raftlab/kit";
import {
  MAX_RAFT_STATE,
  ONE_CLERK,
  restarts,
  retryMeetsRestart,
  trafficThenSnapshots,
} from "../../shared/replicated/index";

/**
 * One clerk reads and writes while all servers crash in the middle of operations. Corresponds to MIT's
 * TestSnapshotRecover4C.
 */
export default scenario(
  "restarts with snapshots, one clerk",
  {
    plan: "crash and restart all servers while one clerk works, with snapshots on.",
    points: 6,
    goals: ["compaction", retryMeetsRestart],
    servers: 5,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart", "disconnect"],
  },
  (context) => trafficThenSnapshots(context, ONE_CLERK, restarts),
);
