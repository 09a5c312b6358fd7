import { scenario } from "raftlab/kit";
import { workloadUnderBlackouts } from "../../shared/workload";

/** All servers crash at once, twice, while five clients have operations in flight. */
export default scenario(
  "restarts, many clients",
  {
    plan: "crash and restart all servers twice while five clients work.",
    points: 4,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  async (context) => {
    await workloadUnderBlackouts(context);
    context.demands.noSnapshot();
  },
);
