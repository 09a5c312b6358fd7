import { scenario } from "raftlab/kit";
import { putsRace, trafficThenFailover } from "../../shared/replicated/index";

/** Clerks race for the same versions. Corresponds to MIT's TestConcurrent4B. */
export default scenario(
  "many clerks",
  {
    plan: "let five clerks race for one key, and read it back under a new leader.",
    points: 4,
    goals: ["failover", putsRace],
    servers: 5,
    classic: true,
    faults: ["disconnect"],
  },
  (context) => trafficThenFailover(context, { clerks: 5, rounds: 6, keys: 1, thinkMs: 10 }),
);
