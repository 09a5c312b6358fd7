import { scenario } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { workloadUnderBlackouts } from "../../shared/workload";

/** All servers crash at once, twice, while twenty clients have operations in flight. */
export default scenario(
  "restarts, snapshots, many clients",
  {
    plan: "crash and restart all servers twice while twenty clients work, with snapshots on.",
    points: 5,
    goals: ["compaction"],
    servers: 5,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  async (context) => {
    await workloadUnderBlackouts(context, { clerks: 20, operations: 4, keys: 4, thinkMs: 500 });
    await smallStateAtRest(context);
  },
);
