import { scenario } from "raftlab/kit";
import { trafficThenFailover } from "../../shared/replicated/index";

/** One clerk reads and writes. Corresponds to MIT's TestBasic4B. */
export default scenario(
  "one clerk",
  {
    plan: "let one clerk read and write a key, and read it back under a new leader.",
    points: 4,
    goals: ["failover"],
    servers: 5,
    classic: true,
    faults: ["disconnect"],
  },
  (context) => trafficThenFailover(context, { clerks: 1, rounds: 12, keys: 1, thinkMs: 10 }),
);
