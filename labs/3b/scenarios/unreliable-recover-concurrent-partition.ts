import { scenario, unreliable } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { workloadUnderFaults } from "../../shared/workload";

/** Combines lost messages, snapshots, partitions, and crashes of all servers at once. */
export default scenario(
  "unreliable net, restarts, partitions, snapshots, many clients",
  {
    plan: "run several clients through partitions, lost messages and restarts of all servers, with snapshots on.",
    points: 6,
    goals: ["compaction"],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "partition", "lose", "delay", "crash", "restart", "snapshot"],
  },
  async (context) => {
    await workloadUnderFaults(context);
    await smallStateAtRest(context);
  },
);
