import { scenario, type Clerk } from "raftlab/kit";
import { untilHeld, untilSeen } from "../../shared/cluster-steps";
import {
  ALL_SHARDS,
  clerksOutliveGroup,
  Deployment,
  hasStatus,
  holdInstall,
  keyIn,
  losingWrites,
  replyIsLost,
  retryMeetsNewOwner,
  STEER_MS,
  withGroups,
} from "../../shared/sharded/index";

/** A put and a get lose their replies from G2, which then leaves and is shut down. */
async function ownerLeaves(store: Deployment, key: string, writer: Clerk): Promise<void> {
  const { cluster } = store.context;
  const version = await store.readVersion(key);
  const clerks = [writer, store.clerk];
  for (const { id } of clerks) for (const server of store.servers("G2")) cluster.cut(server, id);
  const replies = cluster.capture({
    from: store.servers("G2"),
    to: clerks.map(({ id }) => id),
    where: hasStatus("OK"),
  });
  void store.beginPut(writer, key, version);
  void store.begin(store.clerk, "get", key);
  await cluster.reach(
    "G2 serves both clerks",
    () => clerks.every(({ id }) => replies.seen.some(({ to }) => to === id)),
    STEER_MS,
  );
  cluster.disconnect(writer.id, store.clerk.id);
  await store.change(store.among("G1"));
  store.switchOff("G2");
  cluster.heal();
  await store.awaitAnswers(...clerks);
}

/**
 * A write succeeds, its reply is lost, and its shard moves before the clerk's retry gets through. In the last round,
 * the old owner leaves for good. The controller's first writes lose their replies too.
 */
export default scenario(
  "a reply is lost, and then the shard moves",
  {
    plan: "lose the reply to a put, and move its shard before the clerk's retry gets through.",
    points: 5,
    goals: ["service", retryMeetsNewOwner, clerksOutliveGroup, replyIsLost("initConfig")],
    ...withGroups(2),
    faults: ["hold", "disconnect", "lose", "crash", "cut"],
  },
  async (context) => {
    const { cluster } = context;
    const [shard, atFirst, atSecond] = cluster.rng.sample(ALL_SHARDS, 3);
    const key = keyIn(shard);
    const store = await Deployment.start(context, [shard], (starting) => losingWrites(starting, [starting.controller]));
    store.beginChange(store.moving({ [atSecond]: "G2" }));
    await losingWrites(store, [store.controller]);
    const clerk = await context.clients.clerk();
    for (const hearsWrongGroup of [true, true, false]) {
      // Let the clerk find both leaders first. Otherwise a follower's rejection, rather than the lost reply, could
      // cause ErrMaybe.
      for (const each of [atFirst, atSecond]) await store.read(keyIn(each), clerk);
      const version = await store.readVersion(key, clerk);

      const replies = cluster.hold({ to: clerk.id, method: "ShardServer.put", where: hasStatus("OK") });
      void store.beginPut(clerk, key, version);
      await untilHeld(cluster, "the write's reply is held", replies, STEER_MS);

      const installs = await holdInstall(store, store.shuffling([shard]));
      if (!hearsWrongGroup) cluster.disconnect(clerk.id);
      replies.drop();
      const refusals = cluster.capture({ to: clerk.id, where: hasStatus("ErrWrongGroup") });
      if (hearsWrongGroup) await untilSeen(cluster, "the old owner rejects the retry", refusals, STEER_MS);
      refusals.close();
      cluster.release(installs);
      await store.awaitAnswers(store.controller);
      cluster.reconnect(clerk.id);
      await store.awaitAnswers(clerk);

      cluster.step("the same clerk sends a put that fails for certain");
      await store.read(key, clerk);
      await store.ask(clerk, "put", key, cluster.command("v"), version);
    }
    await ownerLeaves(store, key, clerk);
    await store.readAll();
  },
);
