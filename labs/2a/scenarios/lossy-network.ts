import { scenario, unreliable } from "raftlab/kit";
import { replaceLeaders } from "../../shared/cluster-steps";

/** The network loses 10% of all messages and delays the rest. Elections take longer, but must still succeed. */
export default scenario(
  "elections with lost messages",
  {
    plan: "cut off and reconnect three leaders in turn while the network loses messages.",
    points: 5,
    goals: ["re-election"],
    servers: 5,
    network: unreliable,
    faults: ["disconnect", "lose", "delay"],
  },
  (context) => replaceLeaders(context, { rounds: 3, restsUpToMs: 1_000 }),
);
