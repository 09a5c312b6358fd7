import { scenario } from "raftlab/kit";
import { ONE_CLERK, partitions, retryMeetsNewLeader, trafficThenFailover } from "../../shared/replicated/index";

/** One clerk reads and writes while partitions come and go. Corresponds to MIT's TestManyPartitionsOneClient4B. */
export default scenario(
  "partitions, one clerk",
  {
    plan: "let one clerk read and write while the partitions keep changing.",
    points: 4,
    goals: ["failover", retryMeetsNewLeader],
    servers: 5,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  (context) => trafficThenFailover(context, ONE_CLERK, partitions),
);
