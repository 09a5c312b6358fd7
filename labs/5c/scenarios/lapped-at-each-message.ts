import { reliable, scenario } from "raftlab/kit";
import { keyIn } from "../../shared/sharded/config";
import { withGroups } from "../../shared/sharded/deployment";
import { pausedAtEachMessage } from "../../shared/sharded/stories";

/** Holds a controller's messages until a rival has finished the same change and moved the shard once or twice more. */
export default scenario(
  "a controller stalls at each message while more changes happen",
  { points: 14, goals: ["service"], ...withGroups(2), network: reliable, promises: ["hold"] },
  (stage) =>
    pausedAtEachMessage(stage, async (store, shard) => {
      for (let moves = stage.cluster.dice.int(1, 2); moves > 0; moves--) await store.change(store.shuffling([shard]));
      await store.write(keyIn(shard));
    }),
);
