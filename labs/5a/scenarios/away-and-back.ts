import { scenario, type Clerk, type ScenarioContext } from "raftlab/kit";
import { untilSeen } from "../../shared/cluster-steps";
import {
  hasStatus,
  holdInstall,
  keyIn,
  shardComesBack,
  startWithShard,
  STEER_MS,
  storeAway,
  storeAwayAtEachRequest,
  waitsForStore,
  withGroups,
  type Deployment,
} from "../../shared/sharded/index";

/**
 * G1 rejects a clerk's request. Before the clerk reads the new configuration, the shard is back at G1 with a newer
 * value. Afterward, the store is unreachable for a long time: for a change, for a query, and for clerks that have
 * missed the change.
 */
export default scenario(
  "a shard moves away and back",
  {
    points: 4,
    ...withGroups(2),
    plan: "move a shard away and back during a clerk's get, and then make the configuration store unreachable.",
    goals: ["service", shardComesBack, waitsForStore("changeConfigTo"), waitsForStore("query")],
    faults: ["hold", "cut", "disconnect", "crash", "restart"],
  },
  async (context) => {
    const { store, shard, clerk } = await moveAwayAndBack(context);
    const key = keyIn(shard);
    await storeAwayAtEachRequest(store, "changeConfigTo", store.moving({ [shard]: "G2" }));
    void store.begin(clerk, "get", key);
    void store.beginPut(store.clerk, key, 2);
    void store.begin(store.controller, "query");
    await storeAway(store);
    await store.awaitAnswers(clerk, store.clerk, store.controller);
    await store.readAll();
  },
);

async function moveAwayAndBack(context: ScenarioContext): Promise<{ store: Deployment; shard: number; clerk: Clerk }> {
  const { cluster } = context;
  const [store, shard] = await startWithShard(context);
  const key = keyIn(shard);
  const clerk = await store.warmClerk(key);
  const installs = await holdInstall(store, store.moving({ [shard]: "G2" }));
  const replies = cluster.capture({ to: clerk.id, where: hasStatus("ErrWrongGroup") });
  void store.begin(clerk, "get", key);
  await untilSeen(cluster, "G1 rejects the clerk's request", replies, STEER_MS);
  cluster.cut(clerk.id, store.storeServer);
  cluster.release(installs);
  await store.awaitAnswers(store.controller);
  await store.write(key);
  await store.change(store.moving({ [shard]: "G1" }));
  cluster.heal();
  await store.awaitAnswers(clerk);
  return { store, shard, clerk };
}
