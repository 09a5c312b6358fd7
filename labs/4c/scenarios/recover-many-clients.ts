import { scenario } from "raftlab/kit";
import { MAX_RAFT_STATE, restarts, retryMeetsRestart, trafficThenSnapshots } from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while all servers crash in the middle of operations. Corresponds to MIT's
 * TestSnapshotRecoverManyClients4C.
 */
export default scenario(
  "restarts with snapshots, many clerks",
  {
    plan: "crash and restart all servers while twenty clerks work, with snapshots on.",
    points: 7,
    goals: ["compaction", retryMeetsRestart],
    servers: 5,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["crash", "restart", "snapshot", "disconnect"],
  },
  (context) => trafficThenSnapshots(context, { clerks: 20, rounds: 3, keys: 2, thinkMs: 1_200 }, restarts),
);
