import { scenario } from "raftlab/kit";
import {
  abandonChange,
  overtakenAtSteps,
  pausedAtEachMessage,
  startWithShard,
  withGroups,
} from "../../shared/sharded/index";

/**
 * Holds a controller's messages until a rival has finished the same change and a clerk has written. Then it delays
 * controllers that recover a change, while the rival also makes the next one.
 */
export default scenario(
  "a controller stalls at each message while a rival finishes its change",
  {
    plan: "stall a controller at each message in turn, while a rival finishes its change.",
    points: 14,
    goals: ["service", overtakenAtSteps("changeConfigTo"), overtakenAtSteps("initController")],
    ...withGroups(2),
    faults: ["hold", "crash"],
  },
  async (context) => {
    const [store, shard] = await startWithShard(context);
    await pausedAtEachMessage(store, shard, 0);
    await pausedAtEachMessage(store, shard, 1, () => abandonChange(store, store.shuffling([shard]), "freeze"));
  },
);
