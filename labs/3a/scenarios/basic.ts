import { scenario } from "raftlab/kit";
import { workload } from "../../shared/workload";

/** One client, five servers and no faults. The client must read what it wrote. */
export default scenario(
  "one client",
  {
    plan: "let one client read and write, and check every result.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect"],
  },
  async (context) => {
    await workload(context, { clerks: 1, operations: 50, keys: "own" });
    context.demands.noSnapshot();
  },
);
