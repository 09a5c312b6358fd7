import { scenario } from "raftlab/kit";
import { workloadUnderBlackouts } from "../../shared/workload";

/** All servers crash at once, twice. Every acknowledged write must survive, and must take effect only once. */
export default scenario(
  "restarts, one client",
  {
    plan: "crash and restart all servers twice while one client works.",
    points: 3,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  async (context) => {
    await workloadUnderBlackouts(context, { clerks: 1, operations: 30, keys: "own", thinkMs: 100 });
    context.demands.noSnapshot();
  },
);
