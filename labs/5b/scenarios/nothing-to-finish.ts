import { scenario } from "raftlab/kit";
import { keyIn, startWithShard, withGroups } from "../../shared/sharded/index";

/**
 * New controllers start when no change is in progress. They must leave everything as it is, and then make their own
 * changes. The last one starts right after a group has left and been shut down.
 */
export default scenario(
  "a new controller with nothing to finish",
  {
    plan: "start new controllers while no change is in progress, and let them make their own changes.",
    points: 8,
    goals: ["service"],
    ...withGroups(2),
    faults: ["crash"],
  },
  async (context) => {
    const [store, shard] = await startWithShard(context);
    for (const owner of ["G2", "G1", "G1", "G2"]) {
      await store.newController();
      await store.ask(store.controller, "query");
      await store.change(store.moving({ [shard]: owner }));
      await store.write(keyIn(shard));
    }
    await store.change(store.among("G1"));
    store.switchOff("G2");
    await store.newController();
    await store.readAll();
  },
);
