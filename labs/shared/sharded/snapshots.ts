/** Steps in which a group learns of a shard's move only from a snapshot. */
import type { Message } from "raftlab/kit";
import { changeUntil, groupAt } from "./absences";
import { ALL_SHARDS, keyIn } from "./config";
import { hasStatus, type Deployment } from "./deployment";
import { METHODS, VERBS } from "./moves";
import { restartFromSnapshots, toAllServers, untilSnapshots } from "./steps";

/** Reads a key, and returns the request. */
async function recordGet(store: Deployment, key: string): Promise<Message[]> {
  const gets = store.context.cluster.capture({ from: store.clerk.id, method: "ShardServer.get" });
  await store.read(key);
  gets.close();
  return gets.seen.slice(0, 1);
}

/**
 * Delivers requests again, once their group has a leader. A clerk that caches nothing never asks an old owner by
 * itself.
 */
async function askAgain(store: Deployment, group: string, requests: readonly Message[]): Promise<void> {
  await store.leader(group);
  await store.context.cluster.deliverAgain(toAllServers(store, requests), { thenWaitMs: 100 });
}

/**
 * At each step of a move, the reply is lost, and the group restarts from snapshots before the retry. Each group needs a
 * shard.
 */
export async function retriesAfterSnapshots(store: Deployment): Promise<void> {
  const { cluster } = store.context;
  const shard = store.config.shards.indexOf("G1");
  await store.write(keyIn(shard));
  for (const verb of VERBS) {
    const config = store.shuffling([shard]);
    const owner = store.config.shards[shard];
    const group = groupAt(store, verb, shard, config);
    const get = await recordGet(store, keyIn(shard));
    if (
      await changeUntil(store, config, {
        method: METHODS[verb],
        part: "reply",
        where: hasStatus("OK"),
      })
    ) {
      cluster.disconnect(store.controller.id);
      await restartFromSnapshots(
        store,
        keyIn(ALL_SHARDS.find((each) => each !== shard && config.shards[each] === group)!),
      );
      await askAgain(store, owner, get);
      cluster.reconnect(store.controller.id);
    }
    await store.awaitAnswers(store.controller);
    await store.write(keyIn(shard));
  }
}

/**
 * A follower of G1 misses a change in which G1 gains one shard and loses another. It catches up from a snapshot,
 * becomes leader, and is asked for both shards.
 */
export async function laggardMissesChange(store: Deployment, gained: number, lost: number): Promise<void> {
  const { cluster } = store.context;
  const unaware = await store.warmClerk(keyIn(lost));
  const get = await recordGet(store, keyIn(lost));
  const first = await store.leader("G1");
  const laggard = store.servers("G1").find((id) => id !== first)!;
  const others = store.servers("G1").filter((id) => id !== laggard);
  cluster.disconnect(laggard);
  await store.change(store.moving({ [gained]: "G1", [lost]: "G2" }));
  await store.write(keyIn(lost));
  await untilSnapshots(store, keyIn(gained), others);

  // The third server misses a write, so only the laggard can win the next election.
  const leader = await store.leader("G1");
  const third = others.find((id) => id !== leader)!;
  cluster.crash(third);
  cluster.reconnect(laggard);
  await store.write(keyIn(gained));
  cluster.crash(leader);
  await cluster.restart(third);
  await store.read(keyIn(lost), unaware);
  await askAgain(store, "G1", get);
  await store.readAll();
}
