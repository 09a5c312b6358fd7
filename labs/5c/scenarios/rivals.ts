import { reliable, scenario } from "raftlab/kit";
import { proposalsRace } from "../../shared/goals/controllers";
import { withGroups } from "../../shared/sharded/deployment";
import { rivals } from "../../shared/sharded/stories";

/**
 * Four controllers propose different changes at once, while clerks write. Corresponds to MIT's
 * TestConcurrentReliable5C.
 */
export default scenario(
  "rival controllers",
  {
    summary: "The test set out to let four controllers propose different changes at once while clerks wrote.",
    points: 10,
    goals: ["service", proposalsRace],
    classic: true,
    ...withGroups(3),
    network: reliable,
  },
  (stage) => rivals(stage, 4, 4),
);
