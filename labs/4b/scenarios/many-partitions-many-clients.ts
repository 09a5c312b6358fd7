import { reliable, scenario } from "raftlab/kit";
import { retryMeetsNewLeader } from "../../shared/goals/versioned-puts";
import { anotherServes, partitions } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * Clerks race for the same versions while partitions come and go. Corresponds to MIT's TestManyPartitionsManyClients4B.
 */
export default scenario(
  "partitions, many clerks",
  {
    summary: "The test set out to let five clerks race for one key while the partitions kept changing.",
    points: 5,
    goals: ["failover", retryMeetsNewLeader],
    servers: 5,
    network: reliable,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 700 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => partitions(cluster, clerks));
    await anotherServes(stage, clerk, keys);
  },
);
