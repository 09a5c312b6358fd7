import { scenario } from "raftlab/kit";
import { keyIn, startWithShard, withGroups } from "../../shared/sharded/index";

/**
 * A controller proposes a configuration whose number a rival has already published. In the first round, the rival's
 * configuration is still the current one. In the second round, a newer one has replaced it.
 */
export default scenario(
  "a proposal that comes too late",
  {
    plan: "let a controller propose a configuration whose number a rival has already used.",
    points: 6,
    goals: ["service"],
    ...withGroups(3),
  },
  async (context) => {
    const [store, shard] = await startWithShard(context);
    const late = store.controller;
    const proposal = store.moving({ [shard]: "G3" });
    await store.newController();
    for (const owner of ["G2", "G1"]) {
      await store.change(store.moving({ [shard]: owner }));
      await store.write(keyIn(shard));
      await store.ask(late, "changeConfigTo", proposal);
      await store.newController();
    }
    await store.change(store.moving({ [shard]: "G2" }));
    await store.readAll();
  },
);
