import { scenario, unreliable } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { anotherServes, partitionsAndRestarts } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * Clerks race for the same versions while messages are lost, partitions come and go, and all servers crash in the
 * middle of operations. The partitions also separate the clerks. Corresponds to MIT's
 * TestPersistPartitionUnreliableLinearizable4B.
 */
export default scenario(
  "seven servers, fifteen clerks and all faults",
  {
    summary: "The test set out to run fifteen clerks through partitions, lost messages and restarts of all servers.",
    points: 6,
    goals: ["failover", retryMeetsRestart],
    servers: 7,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay", "disconnect", "crash", "restart", "partition"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 15, rounds: 3, keys: 4, thinkMs: 1_200 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => partitionsAndRestarts(cluster, clerks, clerks));
    await anotherServes(stage, clerk, keys);
  },
);
