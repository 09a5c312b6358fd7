import { reliable, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/** One clerk reads and writes. Corresponds to MIT's TestBasic4B. */
export default scenario(
  "one clerk",
  {
    points: 4,
    shows: ["failover"],
    servers: 5,
    network: reliable,
    classic: true,
    quick: 1,
    grade: 4,
    promises: ["disconnect"],
  },
  async (stage) => {
    const traffic = { clerks: 1, rounds: 12, keys: 1, thinkMs: 10 };
    const [clerk, keys] = await withTraffic(stage, traffic);
    await anotherServes(stage, clerk, keys);
  },
);
