import { reliable, scenario } from "raftlab/kit";
import { overtakenAtSteps } from "../../shared/goals/shard-moves";
import { ALL_SHARDS } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { pausedAtEachMessage } from "../../shared/sharded/stories";

/**
 * Holds a controller's messages until a rival has finished the same change and moved the shard once more, and then
 * twice more.
 */
export default scenario(
  "a controller stalls at each message while more changes happen",
  {
    summary:
      "The test set out to stall a controller at each message in turn, while a rival finished its change and made more.",
    points: 14,
    goals: ["service", overtakenAtSteps("changeConfigTo")],
    ...withGroups(2),
    network: reliable,
    faults: ["hold"],
  },
  async (stage) => {
    const shard = stage.cluster.dice.pick(ALL_SHARDS);
    const store = await Deployment.start(stage, [shard]);
    for (const moves of [1, 2]) await pausedAtEachMessage(store, shard, moves);
  },
);
