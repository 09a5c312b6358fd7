import { reliable, scenario } from "raftlab/kit";
import { waitsForStore } from "../../shared/goals/controllers";
import { shardComesBack } from "../../shared/goals/shard-moves";
import { storeAway, storeAwayAtEachRequest } from "../../shared/sharded/absences";
import { ALL_SHARDS, keyIn } from "../../shared/sharded/config";
import { bodyOf, Deployment, withGroups } from "../../shared/sharded/deployment";
import { METHODS } from "../../shared/sharded/moves";
import { STEER_MS } from "../../shared/sharded/stories";

/**
 * G1 rejects a clerk's request. Before the clerk reads the new configuration, the shard is back at G1 with a newer value. Then
 * the configuration store is unreachable for a long time: for a change, for a query, and for clerks that have missed the change.
 */
export default scenario(
  "a shard moves away and back",
  {
    summary:
      "The test set out to move a shard away and back during a clerk's get, and then make the configuration store unreachable.",
    points: 4,
    goals: ["service", shardComesBack, waitsForStore("changeConfigTo"), waitsForStore("query")],
    ...withGroups(2),
    network: reliable,
    promises: ["hold", "cut", "disconnect", "crash", "restart"],
  },
  async (stage) => {
    const { cluster } = stage;
    const shard = cluster.dice.pick(ALL_SHARDS);
    const key = keyIn(shard);
    const store = await Deployment.start(stage, [shard]);
    const clerk = await store.warmClerk(key);
    const installs = cluster.hold({ from: store.controller.id, method: METHODS.install });
    void store.begin(store.controller, "changeConfigTo", store.moving({ [shard]: "G2" }));
    await cluster.reach("the install is held", () => installs.caught.length > 0, STEER_MS);
    const replies = cluster.capture({ to: clerk.id, where: (reply) => bodyOf(reply).status === "ErrWrongGroup" });
    void store.begin(clerk, "get", key);
    await cluster.reach("G1 rejects the clerk's request", () => replies.seen.length > 0, STEER_MS);
    cluster.cut(clerk.id, store.storeServer);
    cluster.release(installs);
    await store.answered(store.controller);
    await store.write(key);
    await store.change(store.moving({ [shard]: "G1" }));
    cluster.heal();
    await store.answered(clerk);

    await storeAwayAtEachRequest(store, "changeConfigTo", store.moving({ [shard]: "G2" }));
    void store.begin(clerk, "get", key);
    void store.beginPut(store.clerk, key, 2);
    void store.begin(store.controller, "query");
    await storeAway(store);
    await store.answered(clerk, store.clerk, store.controller);
    await store.readAll();
  },
);
