import { reliable, scenario } from "raftlab/kit";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { overtakenJoin, SOME_SHARDS } from "../../shared/sharded/stories";

/**
 * A new controller finishes a join, and then removes the new group, which is shut down. Then the old controller is reconnected,
 * and its call must return. Corresponds to MIT's TestPartitionControllerJoin5C.
 */
export default scenario(
  "the old controller comes back",
  {
    points: 8,
    goals: ["service"],
    classic: true,
    ...withGroups(2),
    network: reliable,
    promises: ["disconnect", "restart", "crash"],
  },
  async (stage) => {
    const { cluster } = stage;
    const store = await Deployment.start(stage, SOME_SHARDS);
    const old = await overtakenJoin(store);
    await store.change(store.among("G1"));
    store.switchOff("G2");
    cluster.reconnect(old.id);
    await store.answered(old);
    await store.readAll();
  },
);
