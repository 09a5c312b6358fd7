import { scenario } from "raftlab/kit";
import { workloadUnderFaults } from "../../shared/workload";

/** Partitions come and go, and in between all servers crash at once. */
export default scenario(
  "restarts, partitions, many clients",
  {
    plan: "run several clients through partitions and restarts of all servers.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition", "crash", "restart"],
  },
  async (context) => {
    await workloadUnderFaults(context);
    context.demands.noSnapshot();
  },
);
