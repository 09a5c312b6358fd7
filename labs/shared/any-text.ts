/** Steps that write and read unusual keys and values. */
import type { Clerk, ScenarioContext } from "raftlab/kit";

/** Strings that a careless service might mishandle. */
const KEYS = ["", " ", "x", "X", "é", "日本", "a\nb", '"', "0", "-1", "null", "constructor", "__proto__", "toString"];
const VALUES = ["", " ", "0", "null", "undefined", '{"op":"put"}', "a\tb\nc", "ü", "🙂", "a=b", "x,y;z|:"];

/** The test writes this long value only once, because every later message and save may carry it. */
const LONG_VALUE = "x".repeat(2_000);

/** Writes unusual strings, including the empty one, as keys and as values. Some keys are written more than once. */
export async function writeAnyText({ cluster, clients }: ScenarioContext, clerk: Clerk): Promise<void> {
  // Read half of the keys before they are written.
  for (const key of cluster.rng.sample(KEYS, KEYS.length / 2)) await clients.get(clerk, key);
  const values = cluster.rng.shuffle(VALUES);
  const keys = cluster.rng.shuffle(KEYS);
  for (const [i, key] of keys.entries()) {
    await clients.append(clerk, key, values[i % values.length]);
  }
  // The last keys have the same values as the first, so every value survives these puts.
  const [long, replaced, ...extended] = keys.slice(0, 5);
  await clients.put(clerk, replaced, cluster.rng.pick(VALUES));
  for (const key of extended) await clients.append(clerk, key, `${cluster.rng.pick(VALUES)}.`);
  await clients.put(clerk, long, LONG_VALUE);
}

export async function readAnyText({ clients }: ScenarioContext, clerk: Clerk): Promise<void> {
  for (const key of KEYS) await clients.get(clerk, key);
}
