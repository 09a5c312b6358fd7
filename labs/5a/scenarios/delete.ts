import { scenario, SETTLE_MS } from "raftlab/kit";
import { ALL_SHARDS, Deployment, keyIn, untilSnapshots, withGroups } from "../../shared/sharded/index";

/** A single value of this size is larger than all of a group's other state. */
const VALUE_BYTES = 5_000;

/** After a join, each group's snapshot must hold only its own shards. Corresponds to MIT's TestDeleteBasic5A. */
export default scenario(
  "the old owner deletes the shards that moved",
  {
    summary:
      "The test's plan: move six shards with large values to another group, and measure the old owner's snapshot.",
    points: 4,
    goals: ["service", "compaction"],
    classic: true,
    ...withGroups(2),
    maxRaftState: 1_000,
  },
  async (context) => {
    const { cluster } = context;
    const store = await Deployment.start(context, []);
    const moved = ALL_SHARDS.slice(1, 7);
    for (const shard of moved) await store.write(keyIn(shard), VALUE_BYTES);
    await store.change(store.moving(Object.fromEntries(moved.map((shard) => [shard, "G2"]))));
    await untilSnapshots(store, keyIn(0));
    await cluster.sleep(SETTLE_MS);
    // The laws can't recognize deletes in a program with its own message formats, so the failure message can't claim
    // there were any.
    const why = cluster.hasOwnMessages
      ? "G1 has one small key left, because configuration 2 gives shards 1 to 6 to G2"
      : "G1 has one small key left, and it has deleted shards 1 to 6 for configuration 2";
    if (cluster.mark("the shards have moved", store.config.num === 2))
      context.groups.demands("G1").smallSnapshot(VALUE_BYTES, why);
    await store.readAll();
  },
);
