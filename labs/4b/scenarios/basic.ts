import { reliable, scenario } from "raftlab/kit";
import { anotherServes } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/** One clerk reads and writes. Corresponds to MIT's TestBasic4B. */
export default scenario(
  "one clerk",
  {
    summary: "The test set out to let one clerk read and write a key, and read it back under a new leader.",
    points: 4,
    goals: ["failover"],
    servers: 5,
    network: reliable,
    classic: true,
    faults: ["disconnect"],
  },
  async (stage) => {
    const traffic = { clerks: 1, rounds: 12, keys: 1, thinkMs: 10 };
    const [clerk, keys] = await withTraffic(stage, traffic);
    await anotherServes(stage, clerk, keys);
  },
);
