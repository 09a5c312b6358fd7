import { scenario, unreliable } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { workloadUnderBlackouts } from "../../shared/workload";

/** Combines lost messages, snapshots, and crashes of all servers at once. */
export default scenario(
  "unreliable net, restarts, snapshots, many clients",
  {
    plan: "run five clients through lost messages and restarts of all servers, with snapshots on.",
    points: 12,
    goals: ["compaction"],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "lose", "delay", "crash", "restart", "snapshot"],
  },
  async (context) => {
    await workloadUnderBlackouts(context);
    await smallStateAtRest(context);
  },
);
