import { scenario } from "raftlab/kit";
import { churn } from "../../shared/churn";

/**
 * Clients submit commands while servers crash, restart, disconnect and reconnect. Every command that a client saw
 * committed must still be there at the end.
 */
export default scenario(
  "churn",
  {
    summary:
      "The test set out to submit commands while servers crashed, restarted, lost their connections and came back.",
    points: 3,
    goals: ["recovery"],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  (context) => churn(context),
);
