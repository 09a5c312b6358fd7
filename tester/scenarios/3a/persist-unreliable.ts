import { blackouts } from "../../faults/blackout";
import { unreliable } from "../../net/profile";
import { scenario } from "../scenario";
import { workload } from "../workload";

/**
 * Every server crashes at once, and again, while a tenth of all messages is lost.
 */
export default scenario(
  "unreliable net, restarts, many clients",
  {
    points: 4,
    shows: ["failover"],
    servers: 5,
    network: unreliable,
    classic: true,
    quick: 2,
    promises: ["disconnect", "lose", "delay", "crash", "restart"],
  },
  async (stage) => {
    await workload(stage, { clerks: 5, operations: 12, keys: 2, thinkMs: 200 }, () => blackouts(stage.cluster, 2));
    stage.demands.noSnapshot();
  },
);
