import { reliable, scenario } from "raftlab/kit";
import { retryMeetsRestart } from "../../shared/goals/versioned-puts";
import { anotherServes, restarts } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/**
 * Clerks race for the same versions while all servers crash in the middle of operations. Corresponds to MIT's
 * TestPersistConcurrent4B.
 */
export default scenario(
  "restarts, many clerks",
  {
    summary: "The test set out to crash and restart all servers while five clerks raced for one key.",
    points: 4,
    goals: ["failover", retryMeetsRestart],
    servers: 5,
    network: reliable,
    classic: true,
    faults: ["disconnect", "crash", "restart"],
  },
  async (stage) => {
    const { cluster } = stage;
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 700 };
    const [clerk, keys] = await withTraffic(stage, traffic, (clerks) => restarts(cluster, clerks));
    await anotherServes(stage, clerk, keys);
  },
);
