/** Configurations as starter/versioned/shards.ts defines them, and helpers to balance and compare them. */

export const SHARDS = 12;
export const FIRST_GROUP = "G1";
export const CONFIG_KEY = "config";

/** This is a type rather than an interface, so that it is assignable to `Json`. */
export type Config = { num: number; shards: string[]; groups: Record<string, string[]> };

export const ALL_SHARDS: readonly number[] = Array.from({ length: SHARDS }, (_, shard) => shard);

/** Returns the shard of a key, using the FNV-1a hash. */
export function shardOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < key.length; i++) hash = Math.imul(hash ^ key.charCodeAt(i), 0x01000193);
  return (hash >>> 0) % SHARDS;
}

/** Returns a key that belongs to `shard`. Different prefixes give different keys. */
export function keyIn(shard: number, prefix = "k"): string {
  for (let i = 0; ; i++) if (shardOf(`${prefix}${i}`) === shard) return `${prefix}${i}`;
}

export function shardsOf(group: string, { shards }: Pick<Config, "shards">): number[] {
  return ALL_SHARDS.filter((shard) => shards[shard] === group);
}

/** Assigns the shards to `groups` as evenly as possible, with the fewest moves. Ties go to the earlier group. */
export function balanced(shards: readonly string[], groups: readonly string[]): string[] {
  const count = (group: string): number => shards.filter((owner) => owner === group).length;
  const largestFirst = [...groups].sort((a, b) => count(b) - count(a));
  const room = new Map(largestFirst.map((group, i) => [group, Math.ceil((SHARDS - i) / groups.length)]));
  const take = (group: string): boolean => {
    const left = room.get(group) ?? 0;
    room.set(group, left - 1);
    return left > 0;
  };
  return shards.map((owner) => (take(owner) ? owner : undefined)).map((kept) => kept ?? groups.find(take)!);
}

/** Returns a canonical string for comparing configurations. It ignores any extra fields. */
export function canonicalConfig(config: unknown): string {
  const { num, shards, groups } = (config ?? {}) as Partial<Config>;
  return JSON.stringify([num, shards, Object.entries(groups ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))]);
}

/** Parses the value that is stored under {@link CONFIG_KEY}. Returns undefined if it isn't JSON. */
export function parseConfig(value: unknown): Partial<Config> | undefined {
  try {
    return (JSON.parse(value as string) as Partial<Config> | null) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Describes which group owns which shards, for example `G1 has 0-5; G2 has 6, 8-11`. */
export function describeOwners(config: Config): string {
  const ranges = (shards: readonly number[]): string[] =>
    shards
      .filter((shard) => !shards.includes(shard - 1))
      .map((first) => [first, shards.find((last) => last >= first && !shards.includes(last + 1))!])
      .map(([first, last]) => (first === last ? `${first}` : `${first}-${last}`));
  const owners = [...new Set(config.shards)].sort();
  return owners.map((group) => `${group} has ${ranges(shardsOf(group, config)).join(", ")}`).join("; ");
}
