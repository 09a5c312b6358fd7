import { keyValueStore, keyValueStoreHints } from "./key-value";
import { makeOperation, partOf, times, type SampleOperation } from "./operations.fixture";
import { Part } from "./part";
import { Relevance } from "./relevance";
import { keyValueWorkload, simulate } from "./simulated.fixture";

test("a write affects the gets that contain its value, unless they ended before it or a put lies between them", () => {
  const isBefore = (a: SampleOperation, b: SampleOperation): boolean => a.returnedAt! < b.invokedAt;
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    const all = simulate(keyValueWorkload(1, { uniqueValues: true }), {
      seed,
      clients: 5,
      operations: 30,
      openPpm: 0,
      flawPpm: 0,
    });
    const affects = (write: SampleOperation, get: SampleOperation): boolean =>
      get.input.op === "get" &&
      get.output!.includes(write.input.value) &&
      !isBefore(get, write) &&
      !all.some((put) => put.input.op === "put" && isBefore(write, put) && isBefore(put, get));
    const relevance = new Relevance(partOf(all));
    const expected = all.map((write) =>
      write.input.op === "get" ? undefined : [...all.keys()].filter((i) => affects(write, all[i])).reverse(),
    );
    expect(all.map((_, i) => relevance.resultsAffectedBy(i))).toEqual(expected);
  }
});

test("a pending append that needs a string may need any put that isn't overwritten yet", () => {
  const operations = [
    makeOperation("put", "$a", 0, 1),
    makeOperation("put", "$b", 2, 3),
    makeOperation("get", "$bc", 5, 6),
    makeOperation("append", "c", 4),
  ];
  const relevance = new Relevance(new Part(keyValueStore("$"), keyValueStoreHints("$", false), operations));
  expect([0, 1].map((i) => relevance.resultsAffectedBy(i))).toEqual([[], undefined]);
});

test("gives up on a write with a thousand operations to examine", () => {
  const puts = [makeOperation("put", "a", -4, -3), makeOperation("put", "b", -2, -1)];
  const relevance = new Relevance(
    partOf([
      ...puts,
      ...times(1_001, (i) => makeOperation("get", "", i, 3_000 + i)),
      makeOperation("put", "c", 2_000, 2_001),
    ]),
  );
  expect([0, 1, 1_003].map((i) => relevance.resultsAffectedBy(i))).toEqual([[], undefined, undefined]);
});

test("a write is idle once every get that it affects is done", () => {
  const part = partOf([
    makeOperation("put", "a", 0, 1),
    makeOperation("get", "a", 2, 3),
    makeOperation("get", "a", 4, 5),
  ]);
  expect([0, 1].map((last) => part.isIdle(0, Uint8Array.of(0, 1, last)))).toEqual([false, true]);
});
