import { scenario } from "raftlab/kit";
import { proposalsRace, rivals, withGroups } from "../../shared/sharded/index";

/**
 * Four controllers propose different changes at once, while clerks write. Corresponds to MIT's
 * TestConcurrentReliable5C.
 */
export default scenario(
  "rival controllers",
  {
    plan: "let four controllers propose different changes at once while clerks write.",
    points: 10,
    goals: ["service", proposalsRace],
    classic: true,
    ...withGroups(3),
  },
  (context) => rivals(context, 4, 4),
);
