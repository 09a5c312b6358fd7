import { scenario } from "raftlab/kit";
import { Deployment, lateSteps, stepsComeLate, withGroups } from "../../shared/sharded/index";

/** Each install request is redelivered once its move is complete, and again after the shard has moved away and back. */
export default scenario(
  "a late install",
  {
    plan: "move a shard back and forth, and deliver the install requests again after their moves.",
    points: 4,
    goals: ["service", stepsComeLate("install")],
    ...withGroups(2),
    faults: ["echo", "duplicate"],
  },
  async (context) => lateSteps(await Deployment.start(context, []), ["install"]),
);
