import { scenario } from "raftlab/kit";
import {
  ALL_SHARDS,
  clerksMeetFrozenShard,
  Deployment,
  holdInstall,
  keyIn,
  laggardMissesChange,
  laggardServes,
  toAllServers,
  untilSnapshots,
  withGroups,
} from "../../shared/sharded/index";

/**
 * While a shard's install request is held, both its old and its new owner must reject gets and puts. The old owner must
 * keep doing so after it restarts from a snapshot. Then a server learns of the next change only from a snapshot.
 */
export default scenario(
  "a shard in transit between two groups",
  {
    plan: "hold up a shard's move halfway, send a get and a put for it, and restart the old owner.",
    points: 5,
    goals: ["service", clerksMeetFrozenShard, laggardServes],
    ...withGroups(2),
    maxRaftState: 1_000,
    faults: ["hold", "echo", "restart", "duplicate", "crash", "disconnect", "snapshot"],
  },
  async (context) => {
    const { cluster } = context;
    const [shard, other] = cluster.rng.sample(ALL_SHARDS, 2);
    const store = await Deployment.start(context, [shard]);
    const reader = await store.warmClerk(keyIn(shard));
    const writer = await store.warmClerk(keyIn(shard));
    const installs = await holdInstall(store, store.moving({ [shard]: "G2" }));
    const gets = cluster.capture({ from: reader.id, method: "ShardServer.get" });
    void store.begin(reader, "get", keyIn(shard));
    void store.beginPut(writer, keyIn(shard), 1);
    await cluster.sleep(100);

    cluster.step("the get also reaches G2");
    const astray = gets.seen.slice(0, 1).map((get) => ({ ...get, to: store.servers("G2")[0] }));
    await store.leader("G2");
    await cluster.deliverAgain(toAllServers(store, astray), { thenWaitMs: 100 });

    await untilSnapshots(store, keyIn(other));
    await store.restart("G1");
    await store.read(keyIn(other));
    await cluster.sleep(300);
    cluster.release(installs);
    await store.awaitAnswers(store.controller, reader, writer);
    await laggardMissesChange(store, shard, other);
  },
);
