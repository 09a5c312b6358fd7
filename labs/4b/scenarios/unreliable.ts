import { scenario, unreliable } from "raftlab/kit";
import { overwriteBeforeRetry, rivalWritesFirst, trafficThenFailover } from "../../shared/replicated/index";

/** Clerks race for the same versions while messages are lost. Corresponds to MIT's TestUnreliable4B. */
export default scenario(
  "many clerks on an unreliable network",
  {
    plan: "let five clerks race for one key while the network loses messages.",
    points: 5,
    goals: ["failover", rivalWritesFirst("put", "reply")],
    servers: 5,
    network: unreliable,
    classic: true,
    faults: ["lose", "delay", "disconnect"],
  },
  (context) => trafficThenFailover(context, { clerks: 5, rounds: 6, keys: 1, thinkMs: 10 }, overwriteBeforeRetry),
);
