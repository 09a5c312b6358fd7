import { reliable, scenario } from "raftlab/kit";
import { waitsForStore } from "../../shared/goals/controllers";
import { replyIsLost } from "../../shared/goals/versioned-puts";
import { abandonChange, storeAwayAtEachRequest } from "../../shared/sharded/absences";
import { ALL_SHARDS, keyIn } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { losingWrites } from "../../shared/sharded/stories";

/**
 * Each of the controller's writes to the store succeeds, but its reply is lost, so every put returns ErrMaybe. The same happens
 * to a controller that recovers a change. The next one can't reach the store for a long time.
 */
export default scenario(
  "the store's replies to the controller are lost",
  {
    summary:
      "The test set out to lose the replies to the controllers' writes to the store, and then make the store unreachable.",
    points: 16,
    goals: ["service", replyIsLost("changeConfigTo"), replyIsLost("initController"), waitsForStore("initController")],
    ...withGroups(2),
    network: reliable,
    promises: ["hold", "lose", "crash", "restart", "disconnect"],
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
    await abandonChange(store, store.shuffling([shard]), "install");
    void store.begin(store.controller, "initController");
    await losingWrites(store, [store.controller]);

    await abandonChange(store, store.shuffling([shard]), "install");
    await storeAwayAtEachRequest(store, "initController");
    await store.change(store.shuffling([shard]));
    await store.readAll();
  },
);
