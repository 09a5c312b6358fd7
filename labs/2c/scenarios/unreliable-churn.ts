import { scenario, unreliable } from "raftlab/kit";
import { churn } from "../../shared/churn";

/** Like `reliable-churn`, but messages are also delayed or lost. */
export default scenario(
  "churn on an unreliable network",
  {
    plan: "submit commands while servers crash, restart and are cut off, and the network loses messages.",
    points: 3,
    goals: ["recovery"],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["disconnect", "lose", "delay", "crash", "restart"],
  },
  (context) => churn(context),
);
