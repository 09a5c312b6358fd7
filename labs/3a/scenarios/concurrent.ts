import { percent, scenario } from "raftlab/kit";
import { workload } from "../../shared/workload";

/**
 * Five clients run concurrently, on separate or shared keys. Their operations are adjacent in the log, and each reply
 * must go to the right client.
 */
export default scenario(
  "many clients",
  {
    plan: "let five clients read and write at the same time.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    const keys = context.cluster.rng.chance(percent(50)) ? "own" : 2;
    await workload(context, { clerks: 5, operations: 16, keys });
    context.demands.noSnapshot();
  },
);
