import { drawCrash, percent, reliable, scenario, unreliable, type NodeId, type ScenarioContext } from "raftlab/kit";
import { sleepBetween } from "../../shared/cluster-steps";
import { clerkMeetsMove, startWithShards, withGroups, withTraffic } from "../../shared/sharded/index";

/**
 * Clerks read and write, and shards move, while groups are partitioned and servers crash mid-event and restart from
 * snapshots.
 */
export default scenario(
  "random faults",
  {
    plan: "move shards during random partitions, crashes and lost messages, while three clerks work.",
    points: 5,
    goals: ["service", clerkMeetsMove],
    ...withGroups(3),
    maxRaftState: 1_000,
    faults: ["partition", "crash within", "restart", "lose", "delay"],
    aroundWalk: walkDuringAMove,
  },
  async (context) => {
    const { cluster } = context;
    const { rng } = cluster;
    const [store, shards] = await startWithShards(context, 3);
    const injure = (): void => {
      const servers = store.servers(store.config.shards[rng.pick(shards)]);
      const victim = rng.chance(percent(70)) ? (cluster.claimant(servers) ?? servers[0]) : rng.pick(servers);
      if (rng.chance(percent(50)))
        cluster.partition(
          [victim],
          servers.filter((id) => id !== victim),
        );
      else cluster.crashWithin(victim, drawCrash(rng));
    };
    await withTraffic(store, { clerks: 3, shards, thinkMs: 400 }, async () => {
      for (let round = 0; round < 3; round++) {
        cluster.become(rng.pick([reliable, unreliable]));
        store.beginChange(store.shuffling(rng.sample(shards, 2)));
        for (let fault = 0; fault < 2; fault++) {
          await cluster.sleep(rng.pick([2, 10, 30, 300]));
          injure();
        }
        await sleepBetween(cluster, 200, 800);
        cluster.become(reliable);
        cluster.heal();
        cluster.callOffCrashes();
        await store.switchOn(...store.names);
        await store.awaitAnswers(store.controller);
      }
    });
  },
);

/** Plays a walk in the group that loses or gains a shard, while the shard moves and two clerks use it. */
async function walkDuringAMove(
  context: ScenarioContext,
  walk: (servers: readonly NodeId[]) => Promise<void>,
): Promise<void> {
  const { rng } = context.cluster;
  const [store, shards] = await startWithShards(context, 2);
  await withTraffic(store, { clerks: 2, shards, thinkMs: rng.pick([20, 400]) }, async () => {
    const next = store.shuffling(shards.slice(rng.int(0, 1)));
    const group = rng.pick([store.config, next]).shards[shards[1]];
    store.beginChange(next);
    await walk(store.servers(group));
    await store.awaitAnswers(store.controller);
  });
}
