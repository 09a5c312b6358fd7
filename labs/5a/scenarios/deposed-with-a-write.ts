import { scenario } from "raftlab/kit";
import {
  IN_FLIGHT_MS,
  keyIn,
  leaderAwayAt,
  leaderChangesAtEachStep,
  putOutlivesLeader,
  startWithShard,
  STEER_MS,
  VERBS,
  withGroups,
} from "../../shared/sharded/index";

/**
 * The followers store a write, but the leader's term ends before it finds out. It may therefore return ErrWrongLeader
 * for a write that still takes effect. Then a leader is deposed with each step of a move in its log.
 */
export default scenario(
  "a leader is deposed with a write in its log",
  {
    plan: "replace a group's leader with a put in its log, and then with each step of a move in its log.",
    points: 4,
    goals: ["service", putOutlivesLeader, leaderChangesAtEachStep],
    ...withGroups(2),
    faults: ["cut", "partition"],
  },
  async (context) => {
    const { cluster } = context;
    const [store, shard] = await startWithShard(context);
    const key = keyIn(shard);
    const leader = await store.leader("G1");
    const followers = store.servers("G1").filter((id) => id !== leader);
    for (const id of followers) cluster.cut(id, leader);
    void store.beginPut(store.clerk, key, 1);
    await cluster.sleep(IN_FLIGHT_MS);
    cluster.partition([leader], followers);
    await cluster.reach("a follower becomes leader", () => cluster.claimant(followers) !== undefined, STEER_MS);
    cluster.heal();
    await store.awaitAnswers(store.clerk);
    for (const verb of VERBS) await leaderAwayAt(store, verb, shard, "deposed");
    await store.readAll();
  },
);
