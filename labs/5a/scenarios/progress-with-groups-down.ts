import { scenario, type ScenarioContext } from "raftlab/kit";
import { ALL_SHARDS, Deployment, getsAreFast, keyIn, shardsOf, withGroups } from "../../shared/sharded/index";

/** Returns the store, and the keys of the groups that are still up. */
async function useTwoOfFour(context: ScenarioContext): Promise<[Deployment, string[]]> {
  const store = await Deployment.start(context, []);
  await store.change(store.among(...store.names));
  for (const shard of ALL_SHARDS) await store.write(keyIn(shard));
  const [first, second, ...up] = context.cluster.rng.shuffle(store.names);
  store.switchOff(first, second);
  const clerk = await context.clients.clerk();
  const keys = up.flatMap((group) => shardsOf(group, store.config)).map((shard) => keyIn(shard));
  for (const key of keys) {
    await store.write(key);
    await store.read(key, clerk);
  }
  return [store, keys];
}

/**
 * Two of four groups are down. Clerks must still be able to read and write the keys of the other two. Corresponds to
 * MIT's TestProgressShutdown5A.
 */
export default scenario(
  "groups that are down don't block the others",
  {
    plan: "shut down two of four groups, use the keys of the other two, and time 30 gets.",
    points: 2,
    goals: ["service"],
    classic: true,
    ...withGroups(4),
    faults: ["crash"],
    measuresSpeed: true,
  },
  async (context) => {
    const [store, keys] = await useTwoOfFour(context);
    await getsAreFast(store, keys, 30, "these are gets from groups that are healthy");
  },
);
