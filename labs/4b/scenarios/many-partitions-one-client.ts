import { reliable, scenario } from "raftlab/kit";
import { retryMeetsNewLeader } from "../../shared/goals/versioned-puts";
import { anotherServes, partitions } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/** One clerk reads and writes while partitions come and go. Corresponds to MIT's TestManyPartitionsOneClient4B. */
export default scenario(
  "partitions, one clerk",
  {
    summary: "The test set out to let one clerk read and write while the partitions kept changing.",
    points: 4,
    goals: ["failover", retryMeetsNewLeader],
    servers: 5,
    network: reliable,
    classic: true,
    faults: ["disconnect", "partition"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 1, rounds: 12, keys: 1, thinkMs: 350 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => partitions(cluster, clerks));
    await anotherServes(stage, clerk, keys);
  },
);
