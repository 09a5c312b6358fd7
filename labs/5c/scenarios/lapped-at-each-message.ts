import { scenario } from "raftlab/kit";
import { overtakenAtSteps, pausedAtEachMessage, startWithShard, withGroups } from "../../shared/sharded/index";

/**
 * Holds a controller's messages until a rival has finished the same change and moved the shard once more, and then
 * twice more.
 */
export default scenario(
  "a controller stalls at each message while more changes happen",
  {
    plan: "stall a controller at each message in turn, while a rival finishes its change and makes more.",
    points: 14,
    goals: ["service", overtakenAtSteps("changeConfigTo")],
    ...withGroups(2),
    faults: ["hold"],
  },
  async (context) => {
    const [store, shard] = await startWithShard(context);
    for (const moves of [1, 2]) await pausedAtEachMessage(store, shard, moves);
  },
);
