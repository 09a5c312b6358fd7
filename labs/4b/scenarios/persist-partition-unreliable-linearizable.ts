import { scenario, unreliable } from "raftlab/kit";
import {
  FIFTEEN_CLERKS,
  retryMeetsRestart,
  separationsAndRestarts,
  trafficThenFailover,
} from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. The partitions also separate the clerks. Corresponds to MIT's
 * TestPersistPartitionUnreliableLinearizable4B.
 */
export default scenario(
  "seven servers, fifteen clerks and all faults",
  {
    plan: "run fifteen clerks through partitions, lost messages and restarts of all servers.",
    points: 6,
    goals: ["failover", retryMeetsRestart],
    servers: 7,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay", "disconnect", "crash", "restart", "partition"],
  },
  (context) => trafficThenFailover(context, FIFTEEN_CLERKS, separationsAndRestarts),
);
