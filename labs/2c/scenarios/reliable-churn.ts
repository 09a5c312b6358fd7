import { reliable, scenario } from "raftlab/kit";
import { churn } from "../../shared/churn";

/**
 * Clients submit commands while servers crash, restart, disconnect and reconnect. Every command that a client saw committed must
 * still be there at the end.
 */
export default scenario(
  "churn",
  {
    points: 3,
    goals: ["recovery"],
    servers: 5,
    network: reliable,
    classic: true,
    promises: ["disconnect", "crash", "restart"],
  },
  (stage) => churn(stage),
);
