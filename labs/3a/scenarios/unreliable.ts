import { scenario, unreliable } from "raftlab/kit";
import { workload } from "../../shared/workload";

/**
 * The network loses 10% of all requests and replies. Clients retry, and each operation must take effect exactly once.
 */
export default scenario(
  "unreliable net, many clients",
  {
    plan: "let five clients read and write their own keys while the network loses messages.",
    points: 4,
    goals: ["failover"],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "lose", "delay"],
  },
  async (context) => {
    await workload(context, { clerks: 5, operations: 14, keys: "own" });
    context.demands.noSnapshot();
  },
);
