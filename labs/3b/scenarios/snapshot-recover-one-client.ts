import { scenario } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { workloadUnderBlackouts } from "../../shared/workload";

/**
 * All servers crash at once, twice. Every acknowledged write must be recovered from a snapshot and the log that follows
 * it.
 */
export default scenario(
  "restarts, snapshots, one client",
  {
    plan: "crash and restart all servers twice while one client works, with snapshots on.",
    points: 5,
    goals: ["compaction"],
    servers: 5,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "crash", "restart", "snapshot"],
  },
  async (context) => {
    await workloadUnderBlackouts(context, { clerks: 1, operations: 50, keys: "own", thinkMs: 60 });
    await smallStateAtRest(context);
  },
);
