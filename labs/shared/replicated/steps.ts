/**
 * Steps for the tests of the replicated store.
 *
 * A fault at a random time rarely falls between a write and its retry. So most tests with partitions or restarts aim
 * their first fault there.
 */
import { blackouts, reliable, repartition, type Clerk, type Cluster, type ScenarioContext } from "raftlab/kit";
import { disconnectLeader, restartAll } from "../cluster-steps";
import { wereFast } from "../operation-speed";
import { smallStateAtRest, watchSnapshots } from "../small-state";
import { beforeRetry, STEER_MS } from "../versioned/held-put";
import { put, read, readBack, withTraffic, write, type Faults, type Traffic } from "../versioned/traffic";

/** Together, these puts are more than twice as large as `maxRaftState`. */
const FILLER = { key: "filler", puts: 24, sizeBytes: 100 };

/** The final step of a test without snapshots: the leader is disconnected, and the next one must have all keys. */
export async function anotherServes(context: ScenarioContext, clerk: Clerk, keys: readonly string[]): Promise<void> {
  const { cluster, demands } = context;
  // Stop losing messages, or a new leader that backs up over a long log one entry at a time would be deposed before it
  // finished.
  if (cluster.isLossy) cluster.become(reliable);
  await write(context, clerk, keys[0]);
  const leader = await disconnectLeader(context);
  await readBack(context, clerk, keys);
  cluster.reconnect(leader);
  demands.noSnapshot();
}

/** The final step of a test with snapshots: all servers restart from a snapshot, and must have all keys. */
export async function snapshotsServe(context: ScenarioContext, clerk: Clerk, keys: readonly string[]): Promise<void> {
  const { cluster } = context;
  if (cluster.isLossy) cluster.become(reliable);
  await untilSnapshots(context, clerk);
  await smallStateAtRest(context);
  await restartAll(cluster);
  await readBack(context, clerk, [...keys, FILLER.key]);
}

/** Writes one key until each healthy server has saved a new snapshot. */
export async function untilSnapshots(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const { cluster, demands, clients } = context;
  const members = demands.owing();
  const version = await read(context, clerk, FILLER.key);
  const isCovered = watchSnapshots(cluster, members);
  for (let i = 0; i < FILLER.puts && !isCovered(); i++)
    await clients.ask(clerk, "put", FILLER.key, cluster.command("v", FILLER.sizeBytes), version + i);
  await cluster.reach("the puts trigger new snapshots", isCovered, 1_000);
}

/** Checks the latency of one clerk's sequential puts to a new key. */
export async function putsInARow(context: ScenarioContext, clerk: Clerk, key: string, count: number): Promise<void> {
  await put(context, clerk, key, 0);
  const beganAtMs = context.cluster.nowMs;
  for (let version = 1; version <= count; version++) await put(context, clerk, key, version);
  wereFast(context, count, beganAtMs);
}

const PARTITIONS = { rounds: 3, lastMs: [400, 1_000] } as const;

/**
 * Partitions come and go. The first one deposes the leader between a put and its retry. The clerks can reach both
 * sides.
 */
export async function partitions(cluster: Cluster, clerks: readonly Clerk[]): Promise<void> {
  await beforeRetry(cluster, clerks, (leader) => {
    const others = cluster.except(leader);
    cluster.partition([leader], others);
    return cluster.reach("a follower becomes leader", () => cluster.claimant(others) !== undefined, STEER_MS);
  });
  await repartition(cluster, PARTITIONS);
}

/** All servers crash at once: first between a put and its retry, and then at random times. */
export async function restarts(cluster: Cluster, clerks: readonly Clerk[]): Promise<void> {
  await beforeRetry(cluster, clerks, () => restartAll(cluster));
  await blackouts(cluster, 2);
}

/** Like `restarts`, but partitions also come and go. They separate the clerks in `separated` too. */
export async function partitionsAndRestarts(
  cluster: Cluster,
  clerks: readonly Clerk[],
  separated: readonly Clerk[] = [],
): Promise<void> {
  await beforeRetry(cluster, clerks, () => restartAll(cluster));
  await Promise.all([
    repartition(cluster, { ...PARTITIONS, clerks: separated.map(({ id }) => id) }),
    blackouts(cluster, 2),
  ]);
}

/** Like `partitionsAndRestarts`, but the partitions separate all clerks too. */
export const separationsAndRestarts: Faults = (cluster, clerks) => partitionsAndRestarts(cluster, clerks, clerks);

/** Traffic that lasts about as long as the faults above. */
export const ONE_CLERK = { clerks: 1, rounds: 12, keys: 1, thinkMs: 350 };
export const FIVE_CLERKS = { clerks: 5, rounds: 6, keys: 1, thinkMs: 700 };
export const FIFTEEN_CLERKS = { clerks: 15, rounds: 3, keys: 4, thinkMs: 1_200 };

/** Clerks work during the faults. Then the next leader must have all keys. */
export async function trafficThenFailover(context: ScenarioContext, traffic: Traffic, faults?: Faults): Promise<void> {
  await anotherServes(context, ...(await withTraffic(context, traffic, faults)));
}

/** Clerks work during the faults. Then all servers restart from a snapshot, and must have all keys. */
export async function trafficThenSnapshots(context: ScenarioContext, traffic: Traffic, faults: Faults): Promise<void> {
  await snapshotsServe(context, ...(await withTraffic(context, traffic, faults)));
}
