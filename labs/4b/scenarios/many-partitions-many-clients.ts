import { scenario } from "raftlab/kit";
import { FIVE_CLERKS, partitions, retryMeetsNewLeader, trafficThenFailover } from "../../shared/replicated/index";

/**
 * Clerks race for the same versions while partitions come and go. Corresponds to MIT's TestManyPartitionsManyClients4B.
 */
export default scenario(
  "partitions, many clerks",
  {
    plan: "let five clerks race for one key while the partitions keep changing.",
    points: 5,
    goals: ["failover", retryMeetsNewLeader],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  (context) => trafficThenFailover(context, FIVE_CLERKS, partitions),
);
