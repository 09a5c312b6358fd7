import { afterSave, reliable, scenario } from "raftlab/kit";
import { ALL_SHARDS, keyIn } from "../../shared/sharded/config";
import { Deployment, withGroups } from "../../shared/sharded/deployment";
import { METHODS } from "../../shared/sharded/moves";
import { STEER_MS } from "../../shared/sharded/stories";

/**
 * A whole group crashes right after a majority has saved a freeze, an install or a delete. The move must finish even though no
 * clerk sends a request.
 */
export default scenario(
  "a group restarts during a move",
  {
    points: 3,
    goals: ["service", "recovery"],
    ...withGroups(2),
    network: reliable,
    promises: ["crash within", "restart", "crash"],
  },
  async (stage) => {
    const { cluster } = stage;
    const shard = cluster.dice.pick(ALL_SHARDS);
    const store = await Deployment.start(stage, [shard]);
    for (const method of Object.values(METHODS)) {
      const config = store.shuffling([shard]);
      const group = (method === METHODS.install ? config : store.config).shards[shard];
      const leader = await store.leader(group);
      const steps = cluster.capture({ to: leader, method });
      void store.begin(store.controller, "changeConfigTo", config);
      await cluster.reach("the move request is sent to the leader", () => steps.seen.length > 0, STEER_MS);
      const followers = store.servers(group).filter((id) => id !== leader);
      for (const id of followers) cluster.crashWithin(id, afterSave);
      await cluster.reach("a follower saves the move request", () => followers.some((id) => !cluster.isUp(id)), 1_000);
      cluster.callOffCrashes();
      await store.restart(group);
      await store.answered(store.controller);
      await store.write(keyIn(shard));
    }
    await store.readAll();
  },
);
