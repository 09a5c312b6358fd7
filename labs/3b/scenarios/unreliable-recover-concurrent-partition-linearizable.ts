import { scenario, unreliable } from "raftlab/kit";
import { MAX_RAFT_STATE, smallStateAtRest } from "../../shared/small-state";
import { splitWorkloadUnderFaults } from "../../shared/workload";

/**
 * Fifteen clients use random keys on seven servers that take snapshots. Partitions also separate the clients, all
 * servers crash at once, and messages are lost. The operations must be linearizable.
 */
export default scenario(
  "unreliable net, restarts, partitions, snapshots, random keys, many clients",
  {
    plan: "run fifteen clients through partitions, lost messages and restarts of all servers, with snapshots on.",
    points: 6,
    goals: ["compaction"],
    servers: 7,
    network: unreliable,
    maxRaftState: MAX_RAFT_STATE,
    classic: true,
    faults: ["disconnect", "partition", "lose", "delay", "crash", "restart", "snapshot"],
  },
  async (context) => {
    await splitWorkloadUnderFaults(context);
    await smallStateAtRest(context);
  },
);
