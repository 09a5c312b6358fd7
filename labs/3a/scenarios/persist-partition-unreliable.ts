import { scenario, unreliable } from "raftlab/kit";
import { workloadUnderFaults } from "../../shared/workload";

/** Combines partitions, crashes of all servers at once, and lost messages. */
export default scenario(
  "unreliable net, restarts, partitions, many clients",
  {
    plan: "run several clients through partitions, lost messages and restarts of all servers.",
    points: 4,
    goals: ["failover"],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "partition", "lose", "delay", "crash", "restart"],
  },
  async (context) => {
    await workloadUnderFaults(context);
    context.demands.noSnapshot();
  },
);
