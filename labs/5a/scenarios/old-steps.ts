import { reliable, scenario } from "raftlab/kit";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { lateSteps } from "../../shared/sharded/stories";

/** After each move of a shard, the freezes, installs and deletes of its earlier moves arrive again. */
export default scenario(
  "steps of older configurations",
  {
    points: 10,
    shows: ["service"],
    quick: 2,
    grade: 6,
    ...withGroups(2),
    network: reliable,
    promises: ["echo", "duplicate"],
  },
  async (stage) => lateSteps(await Deployment.start(stage, []), ["freeze", "install", "delete"], undefined, true),
);
