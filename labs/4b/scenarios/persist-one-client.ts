import { reliable, scenario } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { anotherServes, restarts } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * One clerk reads and writes while all servers crash in the middle of operations. Corresponds to MIT's
 * TestPersistOneClient4B.
 */
export default scenario(
  "restarts, one clerk",
  {
    summary: "The test set out to crash and restart all servers while one clerk read and wrote.",
    points: 4,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    network: reliable,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 1, rounds: 12, keys: 1, thinkMs: 350 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => restarts(cluster, clerks));
    await anotherServes(stage, clerk, keys);
  },
);
