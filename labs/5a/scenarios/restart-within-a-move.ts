import { afterSave, scenario, type Clerk } from "raftlab/kit";
import {
  changeUntil,
  groupAt,
  groupAwayAt,
  groupRestartsAtEachStep,
  keyIn,
  METHODS,
  startWithShard,
  VERBS,
  waitsForGroup,
  withGroups,
} from "../../shared/sharded/index";

/**
 * A whole group crashes right after a majority has saved a freeze, an install or a delete. The move must finish even
 * though no clerk sends a request. Then a group is down for a long time at each step. A get and a put wait out the
 * first absence.
 */
export default scenario(
  "a group restarts during a move",
  {
    plan: "restart a whole group at each step of a move, and then keep one down for a long time at each step.",
    points: 3,
    goals: ["service", "recovery", groupRestartsAtEachStep, waitsForGroup("changeConfigTo")],
    ...withGroups(2),
    faults: ["crash within", "restart", "crash"],
  },
  async (context) => {
    const { cluster } = context;
    const [store, shard] = await startWithShard(context);
    for (const verb of VERBS) {
      const config = store.shuffling([shard]);
      const group = groupAt(store, verb, shard, config);
      const leader = await store.leader(group);
      await changeUntil(store, config, { to: leader, method: METHODS[verb] });
      const followers = store.servers(group).filter((id) => id !== leader);
      for (const id of followers) cluster.crashWithin(id, afterSave);
      await cluster.reach("a follower saves the move request", () => followers.some((id) => !cluster.isUp(id)), 1_000);
      cluster.callOffCrashes();
      await store.restart(group);
      await store.awaitAnswers(store.controller);
      await store.write(keyIn(shard));
    }
    const clerks: [Clerk, Clerk] = [await context.clients.clerk(), store.clerk];
    for (const verb of VERBS) await groupAwayAt(store, verb, shard, verb === "freeze" ? clerks : undefined);
    await store.readAll();
  },
);
