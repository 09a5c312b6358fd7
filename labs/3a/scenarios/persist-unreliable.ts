import { scenario, unreliable } from "raftlab/kit";
import { workloadUnderBlackouts } from "../../shared/workload";

/** All servers crash at once, twice, while 10% of all messages are lost. */
export default scenario(
  "unreliable net, restarts, many clients",
  {
    plan: "crash and restart all servers twice while five clients work over a lossy network.",
    points: 4,
    goals: ["failover"],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "lose", "delay", "crash", "restart"],
  },
  async (context) => {
    await workloadUnderBlackouts(context);
    context.demands.noSnapshot();
  },
);
