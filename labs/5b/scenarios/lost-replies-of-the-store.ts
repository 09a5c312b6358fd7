import { reliable, scenario } from "raftlab/kit";
import { ALL_SHARDS, keyIn } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { losingWrites } from "../../shared/sharded/stories";

/** Each of the controller's writes to the store succeeds, but its reply is lost, so every put returns ErrMaybe. */
export default scenario(
  "the store's replies to the controller are lost",
  {
    points: 16,
    goals: ["service"],
    ...withGroups(2),
    network: reliable,
    promises: ["hold", "lose"],
  },
  async (stage) => {
    const { cluster } = stage;
    const shard = cluster.dice.pick(ALL_SHARDS);
    const store = await Deployment.start(stage, [shard]);
    for (let round = 0; round < 2; round++) {
      const controller = await store.newController();
      void store.begin(controller, "changeConfigTo", store.shuffling([shard]));
      await losingWrites(store, [controller]);
      await store.write(keyIn(shard));
    }
    await store.readAll();
  },
);
