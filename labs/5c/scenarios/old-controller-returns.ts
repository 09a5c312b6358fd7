import { scenario } from "raftlab/kit";
import {
  changeUntil,
  Deployment,
  METHODS,
  overtakenAtSteps,
  overtakenJoin,
  SOME_SHARDS,
  untilArrived,
  withGroups,
} from "../../shared/sharded/index";

/**
 * A new controller finishes a join, and then removes the new group, which is shut down. Then the old controller is
 * reconnected, and its call must return. The same happens to controllers that are about to freeze and to delete a shard
 * of a group that leaves. Corresponds to MIT's TestPartitionControllerJoin5C.
 */
export default scenario(
  "the old controller comes back",
  {
    plan: "cut off a controller during a change, and reconnect it after a group in that change has shut down.",
    points: 8,
    goals: ["service", overtakenAtSteps("changeConfigTo")],
    classic: true,
    ...withGroups(2),
    faults: ["disconnect", "restart", "crash"],
  },
  async (context) => {
    const { cluster } = context;
    const store = await Deployment.start(context, SOME_SHARDS);
    const old = await overtakenJoin(store);
    await store.change(store.among("G1"));
    store.switchOff("G2");
    cluster.reconnect(old.id);
    await store.awaitAnswers(old);
    for (const verb of ["freeze", "delete"] as const) {
      await store.switchOn("G2");
      await store.change(store.moving({ [SOME_SHARDS[0]]: "G2" }));
      const old = store.controller;
      await changeUntil(store, store.among("G1"), { method: METHODS[verb] });
      cluster.disconnect(old.id);
      await untilArrived(store);
      await store.newController();
      store.switchOff("G2");
      cluster.reconnect(old.id);
      await store.awaitAnswers(old);
    }
    await store.readAll();
  },
);
