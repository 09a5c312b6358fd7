import { scenario } from "raftlab/kit";
import { FIVE_CLERKS, restarts, retryMeetsRestart, trafficThenFailover } from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while all servers crash in the middle of operations. Corresponds to MIT's
 * TestPersistConcurrent4B.
 */
export default scenario(
  "restarts, many clerks",
  {
    plan: "crash and restart all servers while five clerks race for one key.",
    points: 4,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  (context) => trafficThenFailover(context, FIVE_CLERKS, restarts),
);
