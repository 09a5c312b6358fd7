import { repartition, scenario } from "raftlab/kit";
import { workload } from "../../shared/workload";

/** The servers are split into two random groups about once a second. One client can reach all of them. */
export default scenario(
  "many partitions, one client",
  {
    plan: "let one client read and write while the partitions keep changing.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    await workload(context, { clerks: 1, operations: 40, keys: "own", thinkMs: 150 }, () =>
      repartition(context.cluster, { rounds: 4, lastMs: [400, 1_200] }),
    );
    context.demands.noSnapshot();
  },
);
