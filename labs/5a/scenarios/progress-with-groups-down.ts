import { scenario } from "raftlab/kit";
import { ALL_SHARDS, Deployment, keyIn, shardsOf, withGroups } from "../../shared/sharded/index";

/**
 * Two of four groups are down. Clerks must still be able to read and write the keys of the other two. Corresponds to
 * MIT's TestProgressShutdown5A.
 */
export default scenario(
  "groups that are down don't block the others",
  {
    summary: "The test's plan: shut down two of four groups, and read and write the keys of the other two.",
    points: 2,
    goals: ["service"],
    classic: true,
    ...withGroups(4),
    faults: ["crash"],
  },
  async (context) => {
    const store = await Deployment.start(context, []);
    await store.change(store.among(...store.names));
    for (const shard of ALL_SHARDS) await store.write(keyIn(shard));
    const [first, second, ...up] = context.cluster.rng.shuffle(store.names);
    store.switchOff(first, second);
    const clerk = await context.clients.clerk();
    for (const shard of up.flatMap((group) => shardsOf(group, store.config))) {
      await store.write(keyIn(shard));
      await store.read(keyIn(shard), clerk);
    }
  },
);
