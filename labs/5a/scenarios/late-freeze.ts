import { scenario } from "raftlab/kit";
import { Deployment, lateSteps, stepsComeLate, withGroups } from "../../shared/sharded/index";

/** Each freeze request is redelivered once its move is complete, and again after the shard has moved away and back. */
export default scenario(
  "a late freeze",
  {
    plan: "move a shard back and forth, and deliver the freeze requests again after their moves.",
    points: 4,
    goals: ["service", stepsComeLate("freeze")],
    ...withGroups(2),
    faults: ["echo", "duplicate"],
  },
  async (context) => lateSteps(await Deployment.start(context, []), ["freeze"]),
);
