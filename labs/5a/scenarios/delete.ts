import { scenario, SETTLE_MS, type ScenarioContext } from "raftlab/kit";
import { ALL_SHARDS, Deployment, keyIn, untilSnapshots, withGroups } from "../../shared/sharded/index";

/** A single value of this size is larger than all of a group's other state. */
const VALUE_BYTES = 5_000;

const MOVED = ALL_SHARDS.slice(1, 7);

async function startWithLargeValues(context: ScenarioContext): Promise<Deployment> {
  const store = await Deployment.start(context, []);
  for (const shard of MOVED) await store.write(keyIn(shard), VALUE_BYTES);
  return store;
}

/** Moves the large values to G2, and measures G1's next snapshot. Returns whether they have moved. */
async function moveAway(store: Deployment): Promise<boolean> {
  const { cluster, groups } = store.context;
  await store.change(store.moving(Object.fromEntries(MOVED.map((shard) => [shard, "G2"]))));
  await untilSnapshots(store, keyIn(0));
  await cluster.sleep(SETTLE_MS);
  if (!cluster.mark("the shards have moved", store.config.num === 2)) return false;
  // The laws can't recognize deletes in a program with its own message formats, so the failure message can't claim
  // there were any.
  const why = cluster.hasOwnMessages
    ? "G1 has one small key left, because configuration 2 gives shards 1 to 6 to G2"
    : "G1 has one small key left, and it has deleted shards 1 to 6 for configuration 2";
  groups.demands("G1").smallSnapshot(VALUE_BYTES, why);
  return true;
}

/**
 * After a join, each group's snapshot must hold only its own shards. The old owner's shows how large the values are in
 * the program's encoding. Corresponds to MIT's TestDeleteBasic5A.
 */
export default scenario(
  "a shard that moved is stored only once",
  {
    plan: "move six shards with large values to another group, and measure both groups' snapshots.",
    points: 4,
    goals: ["service", "compaction"],
    classic: true,
    ...withGroups(2),
    maxRaftState: 1_000,
  },
  async (context) => {
    const { cluster, groups, demands } = context;
    const store = await startWithLargeValues(context);
    await untilSnapshots(store, keyIn(0));
    const before = Math.max(...store.servers("G1").map((id) => demands.snapshotBytes(id)));
    if ((await moveAway(store)) && before > 0) {
      await untilSnapshots(store, keyIn(MOVED[0], "small"));
      await cluster.sleep(SETTLE_MS);
      const why = `G1's snapshot had ${before} bytes with the same large values, and G2 may need ${VALUE_BYTES} more`;
      groups.demands("G2").smallSnapshot(before + VALUE_BYTES, why);
    }
    await store.readAll();
  },
);
