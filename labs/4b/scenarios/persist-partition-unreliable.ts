import { scenario, unreliable } from "raftlab/kit";
import {
  FIVE_CLERKS,
  partitionsAndRestarts,
  retryMeetsRestart,
  trafficThenFailover,
} from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. Corresponds to MIT's TestPersistPartitionUnreliable4B.
 */
export default scenario(
  "restarts and partitions on an unreliable network",
  {
    plan: "run five clerks through partitions, lost messages and restarts of all servers.",
    points: 5,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay", "disconnect", "crash", "restart", "partition"],
  },
  (context) => trafficThenFailover(context, FIVE_CLERKS, partitionsAndRestarts),
);
