import { reliable, scenario } from "raftlab/kit";
import { ALL_SHARDS } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { crashAfterMessage, MESSAGES_MAX } from "../../shared/sharded/stories";

/**
 * Each controller that tries to finish the change crashes a little later than the previous one. Then the groups restart from
 * snapshots.
 */
export default scenario(
  "the new controller crashes, too",
  {
    points: 16,
    goals: ["service"],
    ...withGroups(2),
    network: reliable,
    maxRaftState: 1_000,
    promises: ["crash within", "restart", "crash"],
  },
  async (stage) => {
    const { cluster } = stage;
    const shards = cluster.dice.sample(ALL_SHARDS, 2);
    const store = await Deployment.start(stage, shards);
    for (let round = 0; round < 2; round++) {
      const change = () => store.begin(store.controller, "changeConfigTo", store.shuffling(shards));
      let isDown = await crashAfterMessage(store, store.controller, cluster.dice.int(3, 10), change);
      for (let count = 3; isDown && count <= MESSAGES_MAX; count += cluster.dice.int(1, 3)) {
        const next = await stage.clients.other("controller");
        isDown = await crashAfterMessage(store, next, count, () => store.begin(next, "initController"));
      }
      await store.newController();
      await store.restart(...store.names);
      for (const key of store.keys) await store.write(key);
    }
    await store.readAll();
  },
);
