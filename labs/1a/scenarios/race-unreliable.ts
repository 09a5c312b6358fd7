import { scenario, unreliable } from "raftlab/kit";
import { rivalWritesFirst } from "../../shared/goals/versioned-puts";
import { overwriteBeforeRetry } from "../../shared/versioned/held-put";
import { readBack, withTraffic } from "../../shared/versioned/traffic";

/** Clerks race for two keys while requests and replies are lost. */
export default scenario(
  "many clerks on an unreliable network",
  {
    plan: "let five clerks race for two keys while the network loses messages.",
    points: 10,
    goals: ["service", rivalWritesFirst("put", "reply"), rivalWritesFirst("put", "request")],
    servers: 1,
    network: unreliable,
    faults: ["lose", "delay", "disconnect"],
  },
  async (context) => {
    const [clerk, keys] = await withTraffic(
      context,
      { clerks: 5, rounds: 12, keys: 2, thinkMs: 20 },
      overwriteBeforeRetry,
    );
    await readBack(context, clerk, keys);
  },
);
