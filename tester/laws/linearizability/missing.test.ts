import { findFirstMissedWrite } from "./missing";
import { Writers, type KeyValueOperation, type Reading } from "./reading";
import { keyValueWorkload, simulate } from "./simulated.fixture";

/**
 * A slow, obvious version of `findFirstMissedWrite`, which compares every write with every get.
 *
 * @returns the first get that misses a write, and all writes that it misses
 */
function slowly(
  readings: readonly Reading[],
  writes: readonly KeyValueOperation[],
): { get?: KeyValueOperation; missed: KeyValueOperation[] } {
  for (const { get, shows, base } of readings) {
    const missed = writes.filter((write) => {
      if (shows.includes(write)) return false;
      const isAfterBase = base?.returnedAt !== undefined && base.returnedAt < write.invokedAt;
      const isBehindBase = readings.some((each) => each.base === base && each.shows.includes(write));
      if (base !== undefined && !isAfterBase && !isBehindBase) return false;
      const hadReturned = write.returnedAt !== undefined && write.returnedAt < get.invokedAt;
      const wasSeen = readings.some((each) => each.get.returnedAt! < get.invokedAt && each.shows.includes(write));
      return hadReturned || wasSeen;
    });
    if (missed.length > 0) return { get, missed };
  }
  return { missed: [] };
}

test("agrees with the naive version on the get, and picks a missed write that wasn't overwritten", () => {
  let found = 0;
  for (let seed = 1; seed <= 150; seed++) {
    const shape = { clients: 2 + (seed % 5), operations: 10 + (seed % 30), openPpm: (seed % 2) * 40_000 };
    const workload = keyValueWorkload(1, seed % 3 === 0 ? { puts: true } : {});
    const history = simulate(workload, { seed, ...shape, flawPpm: (seed % 5) * 20_000 });
    const writes = history.filter(({ input }) => input.op !== "get");
    const writers = Writers.of(writes)!;
    const readings: Reading[] = [];
    for (const get of history.filter(({ input, output }) => input.op === "get" && output !== undefined)) {
      const shows = writers.in(get.output!);
      if (Array.isArray(shows) && new Set(shows).size === shows.length) {
        readings.push({ get, shows, base: shows[0]?.input.op === "put" ? shows[0] : undefined });
      }
    }
    readings.sort((a, b) => a.get.returnedAt! - b.get.returnedAt!);
    const missing = findFirstMissedWrite(readings, writes);
    const twin = slowly(readings, writes);
    expect([seed, missing?.get]).toEqual([seed, twin.get]);
    if (missing === undefined) continue;
    const { write } = missing;
    const isPutOver = ({ input, invokedAt }: KeyValueOperation): boolean =>
      input.op === "put" && write.returnedAt !== undefined && write.returnedAt < invokedAt;
    expect([seed, twin.missed.includes(write), twin.missed.some(isPutOver)]).toEqual([seed, true, false]);
    found++;
  }
  expect(found).toBeGreaterThan(10);
});

test("writers can't be identified if values are empty, repeated or prefixes of each other", () => {
  const write = (value: string) => ({ client: "C0", input: { op: "put", key: "k", value } }) as KeyValueOperation;
  expect(Writers.of([write("a"), write("b")])).toBeDefined();
  for (const values of [["a", "a"], ["a", "ab"], ["b", "ab", "a"], [""]]) {
    expect(Writers.of(values.map(write))).toBeUndefined();
  }
});
