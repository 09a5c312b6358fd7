import { reliable, scenario } from "raftlab/kit";
import { stepsComeLate } from "../../shared/goals/shard-moves";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { VERBS } from "../../shared/sharded/moves";
import { lateSteps } from "../../shared/sharded/stories";

/** After each move of a shard, the freeze, install and delete requests of its earlier moves are redelivered. */
export default scenario(
  "move requests from older configurations",
  {
    summary:
      "The test set out to move a shard several times, and deliver the requests of its earlier moves again after each.",
    points: 10,
    goals: ["service", stepsComeLate(...VERBS)],
    ...withGroups(2),
    network: reliable,
    faults: ["echo", "duplicate"],
  },
  async (stage) => lateSteps(await Deployment.start(stage, []), ["freeze", "install", "delete"], undefined, true),
);
