import { repartition, scenario } from "raftlab/kit";
import { workload } from "../../shared/workload";

/** The servers are repartitioned about once a second, while five clients share two keys. */
export default scenario(
  "many partitions, many clients",
  {
    plan: "let five clients share two keys while the partitions keep changing.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async (context) => {
    await workload(context, { clerks: 5, operations: 14, keys: 2, thinkMs: 400 }, () =>
      repartition(context.cluster, { rounds: 4, lastMs: [400, 1_200] }),
    );
    context.demands.noSnapshot();
  },
);
