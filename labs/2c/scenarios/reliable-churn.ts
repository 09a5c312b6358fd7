import { scenario } from "raftlab/kit";
import { churn } from "../../shared/churn";

/**
 * Clients submit commands while servers crash, restart, disconnect and reconnect. Every command that a client saw
 * committed must still be there at the end.
 */
export default scenario(
  "churn",
  {
    plan: "submit commands while servers crash, restart, lose their connections and come back.",
    points: 3,
    goals: ["recovery"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  (context) => churn(context),
);
