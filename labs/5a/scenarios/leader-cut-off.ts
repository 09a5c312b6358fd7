import { scenario } from "raftlab/kit";
import {
  eachServerAway,
  keyIn,
  leaderAwayAt,
  leaderChangesAtEachStep,
  movesWithoutFirstServer,
  oldLeaderIsAsked,
  startWithShard,
  VERBS,
  withGroups,
} from "../../shared/sharded/index";

/**
 * A leader is partitioned from its group, but not from the clients. A shard moves from that group to another, where it
 * gets a write. Then clerks that still use the old leader read and write. Later moves lose a leader at each step, and
 * then do without each server in turn.
 */
export default scenario(
  "a leader that only the clerks can reach",
  {
    plan: "move a shard while a leader is partitioned from its group, but not from the clients.",
    points: 5,
    goals: ["service", oldLeaderIsAsked, leaderChangesAtEachStep, movesWithoutFirstServer],
    ...withGroups(2),
    faults: ["partition", "crash", "restart"],
  },
  async (context) => {
    const { cluster } = context;
    const [store, shard] = await startWithShard(context);
    const key = keyIn(shard);
    const reader = await store.warmClerk(key);
    const writer = await store.warmClerk(key);
    const leader = await store.leader("G1");
    cluster.partition(
      [leader],
      store.servers("G1").filter((id) => id !== leader),
    );
    await store.change(store.moving({ [shard]: "G2" }));
    await store.write(key);
    void store.begin(reader, "get", key);
    void store.beginPut(writer, key, 1);
    await store.awaitAnswers(reader, writer);
    cluster.heal();
    for (const verb of VERBS) await leaderAwayAt(store, verb, shard, "moved");
    await eachServerAway(store, shard);
    await store.readAll();
  },
);
