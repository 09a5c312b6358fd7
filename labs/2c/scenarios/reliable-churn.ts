import { reliable } from "../../../tester/engine/net/profile";
import { churn } from "../../shared/churn";
import { scenario } from "../../../tester/course/scenario";

/** Clients start commands while servers crash, restart, leave and return; what they saw committed is there at the end. */
export default scenario(
  "churn",
  {
    points: 3,
    shows: ["recovery"],
    servers: 5,
    network: reliable,
    classic: true,
    quick: 3,
    promises: ["disconnect", "crash", "restart"],
  },
  (stage) => churn(stage),
);
