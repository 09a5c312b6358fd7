import { scenario } from "raftlab/kit";
import {
  FIVE_CLERKS,
  partitionsAndRestarts,
  retryMeetsRestart,
  trafficThenFailover,
} from "../../shared/replicated/index";

/**
 * Clerks race for the same versions during intermittent partitions, while all servers crash in the middle of
 * operations. Corresponds to MIT's TestPersistPartition4B.
 */
export default scenario(
  "restarts and partitions",
  {
    plan: "run five clerks through partitions and restarts of all servers.",
    points: 5,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    classic: true,
    faults: ["disconnect", "crash", "restart", "partition"],
  },
  (context) => trafficThenFailover(context, FIVE_CLERKS, partitionsAndRestarts),
);
