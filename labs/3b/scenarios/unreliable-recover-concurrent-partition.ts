import { scenario, unreliable } from "raftlab/kit";
import { workloadUnderFaults } from "../../shared/partitions-and-blackouts";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";

/** Combines lost messages, snapshots, partitions, and crashes of all servers at once. */
export default scenario(
  "unreliable net, restarts, partitions, snapshots, many clients",
  {
    points: 6,
    goals: ["compaction"],
    servers: 5,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    promises: ["disconnect", "partition", "lose", "delay", "crash", "restart", "snapshot"],
  },
  async (stage) => {
    await workloadUnderFaults(stage);
    await smallStateAtRest(stage);
  },
);
