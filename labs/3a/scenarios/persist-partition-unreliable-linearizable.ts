import { scenario, unreliable } from "raftlab/kit";
import { splitWorkloadUnderFaults } from "../../shared/workload";

/**
 * Fifteen clients use random keys on seven servers. Partitions also separate the clients, all servers crash at once,
 * and messages are lost. The operations must be linearizable.
 */
export default scenario(
  "unreliable net, restarts, partitions, random keys, many clients",
  {
    plan: "run fifteen clients through partitions, lost messages and restarts of all servers.",
    points: 4,
    goals: ["failover"],
    servers: 7,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "partition", "lose", "delay", "crash", "restart"],
  },
  async (context) => {
    await splitWorkloadUnderFaults(context);
    context.demands.noSnapshot();
  },
);
