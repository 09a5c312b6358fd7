/** Tests the latency of sequential operations, with snapshots. */
import { scenario } from "raftlab/kit";
import { sequentialAppends } from "../../shared/operation-speed";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/** One client sends each append as soon as the previous one returns. Snapshots must not slow it down. */
export default scenario(
  "operations are fast, with snapshots",
  {
    plan: "time 120 appends that one client sends one after another, with snapshots on.",
    points: 4,
    goals: ["compaction", "failover"],
    servers: 3,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect"],
    measuresSpeed: true,
  },
  async (context) => {
    await sequentialAppends(context, 120);
    await smallStateAtRest(context);
  },
);
