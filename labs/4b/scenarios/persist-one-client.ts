import { scenario } from "raftlab/kit";
import { ONE_CLERK, restarts, retryMeetsRestart, trafficThenFailover } from "../../shared/replicated/index";

/**
 * One clerk reads and writes while all servers crash in the middle of operations. Corresponds to MIT's
 * TestPersistOneClient4B.
 */
export default scenario(
  "restarts, one clerk",
  {
    plan: "crash and restart all servers while one clerk reads and writes.",
    points: 4,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  (context) => trafficThenFailover(context, ONE_CLERK, restarts),
);
