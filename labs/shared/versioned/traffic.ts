/** Reads and writes for the tests of the single-server and replicated stores. The laws check every result. */
import { percent, type Clerk, type Cluster, type ScenarioContext } from "raftlab/kit";
import { versionIn, type GetResult, type PutResult } from "./store";

/** Strings that a careless store might mishandle. */
export const ODD_TEXTS = ["__proto__", "constructor", "", " ", "0", "null", "x", "X", 'a "quoted"\nline', "größe 😀"];

/** Reads a key, checks that the get completes in time, and returns the version. */
export async function read({ clients }: ScenarioContext, clerk: Clerk, key: string): Promise<number> {
  return versionIn(await clients.ask<GetResult>(clerk, "get", key));
}

/** Starts a put with a unique value. */
export function beginPut({ cluster }: ScenarioContext, clerk: Clerk, key: string, version: number): Promise<PutResult> {
  return clerk.ask<PutResult>("put", key, cluster.command("v"), version);
}

/** Puts a unique value, and checks that the put completes in time. */
export async function put(context: ScenarioContext, clerk: Clerk, key: string, version: number): Promise<void> {
  void beginPut(context, clerk, key, version);
  await context.clients.answered(clerk);
}

/** Reads a key's version, and puts a new value. */
export async function write(context: ScenarioContext, clerk: Clerk, key: string): Promise<void> {
  await put(context, clerk, key, await read(context, clerk, key));
}

/**
 * Reads each key. Then tries two puts on the first key, one with an outdated version and one with a version that the
 * key never reaches.
 */
export async function readBack(context: ScenarioContext, clerk: Clerk, keys: readonly string[]): Promise<void> {
  for (const key of keys.slice(1)) await read(context, clerk, key);
  const version = await read(context, clerk, keys[0]);
  await put(context, clerk, keys[0], Math.max(0, version - 1));
  await put(context, clerk, keys[0], version + 1_000);
  await read(context, clerk, keys[0]);
}

/** Writes unusual strings as keys and as values. Some keys are written twice. */
export async function writeOddTexts(context: ScenarioContext, clerk: Clerk): Promise<void> {
  const values = context.cluster.rng.shuffle(ODD_TEXTS);
  for (const [i, key] of ODD_TEXTS.entries()) {
    await read(context, clerk, key);
    if (i % 3 === 0) await put(context, clerk, key, 0);
    await context.clients.ask(clerk, "put", key, values[i], i % 3 === 0 ? 1 : 0);
  }
}

/** A workload. It has a fixed number of rounds, so that a run's cost is predictable. */
export interface Traffic {
  clerks: number;
  /**
   * The number of rounds per clerk. In each, the clerk reads a key, and usually writes it with the version that it
   * read.
   */
  rounds: number;
  /** The number of keys that the clerks share. */
  keys: number;
  /** The longest pause before a round. */
  thinkMs: number;
}

/** Injects faults while the clerks work. */
export type Faults = (cluster: Cluster, clerks: readonly Clerk[]) => Promise<void>;

/**
 * Runs a workload while `meanwhile` injects faults. `meanwhile` must leave all servers healthy, because all remaining
 * operations must then complete. Returns a clerk and the keys, for the test's final step.
 */
export async function withTraffic(
  context: ScenarioContext,
  traffic: Traffic,
  meanwhile?: Faults,
): Promise<[Clerk, string[]]> {
  const { cluster, clients } = context;
  const keys = Array.from({ length: traffic.keys }, (_, i) => `k${i}`);
  const clerks = await clients.several(traffic.clerks);
  const done = new Set<Clerk>();
  const working = Promise.all(clerks.map((clerk) => work(context, traffic, clerk, keys).then(() => done.add(clerk))));
  await meanwhile?.(cluster, clerks);
  for (const clerk of clerks)
    while (!done.has(clerk)) {
      await clients.answered(clerk);
      await cluster.waitUpTo(traffic.thinkMs + 1, () => done.has(clerk) || clerk.open !== undefined);
    }
  await working;
  return [clerks[0], keys];
}

async function work(context: ScenarioContext, traffic: Traffic, clerk: Clerk, keys: readonly string[]): Promise<void> {
  const { cluster } = context;
  // Make the random choices up front, so that one clerk's timing doesn't affect another's choices.
  const rounds = Array.from({ length: traffic.rounds }, (_, round) => ({
    key: cluster.rng.pick(keys),
    pauseMs: cluster.rng.int(1, traffic.thinkMs),
    writes: round === 0 || cluster.rng.chance(percent(75)),
  }));
  for (const { key, pauseMs, writes } of rounds) {
    await cluster.sleep(pauseMs);
    const version = versionIn(await clerk.ask<GetResult>("get", key));
    await cluster.sleep(1);
    if (writes) await beginPut(context, clerk, key, version);
  }
}
