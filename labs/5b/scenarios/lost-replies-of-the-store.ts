import { scenario, type ScenarioContext } from "raftlab/kit";
import {
  abandonChange,
  keyIn,
  losingWrites,
  replyIsLost,
  startWithShard,
  storeAwayAtEachRequest,
  waitsForStore,
  withGroups,
  type Deployment,
} from "../../shared/sharded/index";

/**
 * Each of the controller's writes to the store succeeds, but its reply is lost, so every put returns ErrMaybe. The same
 * happens to a controller that recovers a change. Afterward, such a controller can't reach the store for a long time.
 */
export default scenario(
  "the store's replies to the controller are lost",
  {
    points: 16,
    ...withGroups(2),
    plan: "lose the replies to the controllers' writes to the store, and then make the store unreachable.",
    goals: ["service", replyIsLost("changeConfigTo"), replyIsLost("initController"), waitsForStore("initController")],
    faults: ["hold", "lose", "crash", "restart", "disconnect"],
  },
  async (context) => {
    const { store, shard } = await loseReplies(context);

    await abandonChange(store, store.shuffling([shard]), "install");
    await storeAwayAtEachRequest(store, "initController");
    await store.change(store.shuffling([shard]));
    await store.readAll();
  },
);

async function loseReplies(context: ScenarioContext): Promise<{ store: Deployment; shard: number }> {
  const [store, shard] = await startWithShard(context);
  for (let round = 0; round < 2; round++) {
    const controller = await store.newController();
    void store.begin(controller, "changeConfigTo", store.shuffling([shard]));
    await losingWrites(store, [controller]);
    await store.write(keyIn(shard));
  }
  await abandonChange(store, store.shuffling([shard]), "install");
  void store.begin(store.controller, "initController");
  await losingWrites(store, [store.controller]);
  return { store, shard };
}
