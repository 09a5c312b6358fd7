import { scenario, unreliable } from "raftlab/kit";
import { anotherServes } from "../../shared/replicated/stories";
import { withTraffic } from "../../shared/versioned/traffic";

/** Clerks race for the same versions while messages are lost. Corresponds to MIT's TestUnreliable4B. */
export default scenario(
  "many clerks on an unreliable network",
  {
    points: 5,
    goals: ["failover"],
    servers: 5,
    network: unreliable,
    classic: true,
    promises: ["lose", "delay", "disconnect"],
  },
  async (stage) => {
    const traffic = { clerks: 5, rounds: 6, keys: 1, thinkMs: 10 };
    const [clerk, keys] = await withTraffic(stage, traffic);
    await anotherServes(stage, clerk, keys);
  },
);
