import { scenario } from "raftlab/kit";
import { Deployment, hangingChange, keyIn, withGroups } from "../../shared/sharded/index";

/**
 * A configuration change is stuck halfway, because one of the new owners is down. The other groups in the change must
 * keep serving the shards that don't move, even to a new clerk. Corresponds to MIT's TestProgressJoin5A.
 */
export default scenario(
  "shards that don't move are served during a change",
  {
    summary: "The test's plan: use the shards that stay in place while a change waits for a group that is down.",
    points: 4,
    goals: ["service"],
    classic: true,
    ...withGroups(3),
    faults: ["crash", "restart"],
  },
  async (context) => {
    const store = await Deployment.start(context, [0, 1, 2, 3]);
    await store.change(store.moving({ 1: "G2" }));
    await hangingChange(store, store.moving({ 2: "G2", 3: "G3" }), "G3");
    const clerk = await context.clients.clerk();
    for (const key of [0, 1, 0, 1].map((shard) => keyIn(shard))) {
      await store.write(key);
      await store.read(key, clerk);
    }
    await store.ask(await context.clients.other("controller"), "query");
    await store.switchOn("G3");
    await store.awaitAnswers(store.controller);
    await store.readAll();
  },
);
