/**
 * A freeze and a put reach the leader before either is committed, first in one order and then in the other. The write
 * must either move with the shard or be rejected.
 */
import { reliable, scenario } from "raftlab/kit";
import { freezeFollowsPut, putFollowsFreeze } from "../../shared/goals/shard-moves";
import { ALL_SHARDS, keyIn } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { METHODS } from "../../shared/sharded/moves";
import { STEER_MS } from "../../shared/sharded/stories";
import { versionIn } from "../../shared/versioned/operations";

const PUT = "ShardServer.put";

export default scenario(
  "a write races with a freeze",
  {
    summary: "The test set out to deliver a freeze and a put for one shard to the leader together, in both orders.",
    points: 4,
    goals: ["service", putFollowsFreeze, freezeFollowsPut],
    ...withGroups(2),
    network: reliable,
    faults: ["hold"],
  },
  async (stage) => {
    const { cluster } = stage;
    const shard = cluster.dice.pick(ALL_SHARDS);
    const store = await Deployment.start(stage, [shard]);
    for (const order of [
      [METHODS.freeze, PUT],
      [PUT, METHODS.freeze],
    ]) {
      const version = versionIn(await store.read(keyIn(shard)));
      const leader = await store.leader(store.config.shards[shard]);
      const hold = cluster.hold({ to: leader, part: "request", where: ({ method }) => order.includes(method) });
      void store.beginPut(store.clerk, keyIn(shard), version);
      void store.begin(store.controller, "changeConfigTo", store.shuffling([shard]));
      const isHeld = (method: string): boolean => hold.caught.some((each) => each.method === method);
      await cluster.reach("a freeze and a put are held", () => order.every(isHeld), STEER_MS);
      cluster.release(hold, (caught) => order.flatMap((method) => caught.filter((each) => each.method === method)));
      await store.answered(store.clerk, store.controller);
    }
    await store.readAll();
  },
);
