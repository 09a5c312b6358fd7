import { scenario, unreliable } from "raftlab/kit";
import { workload } from "../../shared/workload";

/**
 * Five clients append to one key while messages are lost. Each value must appear exactly once, in its client's order.
 */
export default scenario(
  "unreliable net, concurrent appends to the same key",
  {
    plan: "let five clients append to one key while the network loses messages.",
    points: 3,
    goals: ["failover"],
    servers: 3,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "lose", "delay"],
  },
  async (context) => {
    await workload(context, { clerks: 5, operations: 10, keys: 1, getPpm: 0, putPpm: 0 });
  },
);
