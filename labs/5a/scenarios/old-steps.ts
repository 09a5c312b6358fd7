import { scenario } from "raftlab/kit";
import { Deployment, lateSteps, stepsComeLate, VERBS, withGroups } from "../../shared/sharded/index";

/** After each move of a shard, the freeze, install and delete requests of its earlier moves are redelivered. */
export default scenario(
  "move requests from older configurations",
  {
    plan: "move a shard several times, and deliver the requests of its earlier moves again after each.",
    points: 10,
    goals: ["service", stepsComeLate(...VERBS)],
    ...withGroups(2),
    faults: ["echo", "duplicate"],
  },
  async (context) => lateSteps(await Deployment.start(context, []), VERBS, undefined, true),
);
