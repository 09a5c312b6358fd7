import { scenario, unreliable } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { anotherServes, partitionsAndRestarts } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. Corresponds to MIT's TestPersistPartitionUnreliable4B.
 */
export default scenario(
  "restarts and partitions on an unreliable network",
  {
    summary: "The test set out to run five clerks through partitions, lost messages and restarts of all servers.",
    points: 5,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay", "disconnect", "crash", "restart", "partition"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 700 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => partitionsAndRestarts(cluster, clerks));
    await anotherServes(stage, clerk, keys);
  },
);
