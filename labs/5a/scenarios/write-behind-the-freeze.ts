/**
 * A freeze and a put reach the leader before either is committed, first in one order and then in the other. The write
 * must either move with the shard or be rejected.
 */
import { scenario } from "raftlab/kit";
import {
  freezeFollowsPut,
  keyIn,
  METHODS,
  putFollowsFreeze,
  startWithShard,
  STEER_MS,
  withGroups,
} from "../../shared/sharded/index";

const PUT = "ShardServer.put";

export default scenario(
  "a write races with a freeze",
  {
    plan: "deliver a freeze and a put for one shard to the leader together, in both orders.",
    points: 4,
    goals: ["service", putFollowsFreeze, freezeFollowsPut],
    ...withGroups(2),
    faults: ["hold"],
  },
  async (context) => {
    const { cluster } = context;
    const [store, shard] = await startWithShard(context);
    for (const order of [
      [METHODS.freeze, PUT],
      [PUT, METHODS.freeze],
    ]) {
      const version = await store.readVersion(keyIn(shard));
      const leader = await store.leader(store.config.shards[shard]);
      const hold = cluster.hold({ to: leader, part: "request", where: ({ method }) => order.includes(method) });
      void store.beginPut(store.clerk, keyIn(shard), version);
      store.beginChange(store.shuffling([shard]));
      const isHeld = (method: string): boolean => hold.caught.some((each) => each.method === method);
      await cluster.reach("a freeze and a put are held", () => order.every(isHeld), STEER_MS);
      cluster.release(hold, (caught) => order.flatMap((method) => caught.filter((each) => each.method === method)));
      await store.awaitAnswers(store.clerk, store.controller);
    }
    await store.readAll();
  },
);
