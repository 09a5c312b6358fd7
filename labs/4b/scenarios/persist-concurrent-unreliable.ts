import { scenario, unreliable } from "raftlab/kit";
import { FIVE_CLERKS, restarts, retryMeetsRestart, trafficThenFailover } from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while messages are lost and all servers crash in the middle of operations.
 * Corresponds to MIT's TestPersistConcurrentUnreliable4B.
 */
export default scenario(
  "restarts on an unreliable network",
  {
    plan: "run five clerks through lost messages and restarts of all servers.",
    points: 5,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay", "disconnect", "crash", "restart"],
  },
  (context) => trafficThenFailover(context, FIVE_CLERKS, restarts),
);
