import { BUDGET } from "./budget";
import { HistoryWindow, narrowToWindow } from "./narrow";
import { makeOperation, partOf, times, type SampleOperation } from "./operations.fixture";
import { Part } from "./part";
import { keyValueStore, keyValueStoreHints } from "./key-value";
import type { OrderFinder } from "./search";

test("a window drops what lies outside it, and checks no result that overlaps its ends", () => {
  const first = makeOperation("put", "a", 10, 20);
  const beside = makeOperation("put", "b", 11, 12);
  const inside = makeOperation("get", "a", 21, 30);
  const others = [
    makeOperation("put", "x", 0, 1),
    makeOperation("get", "x", 13, 14),
    makeOperation("append", "c", 15, 16),
    makeOperation("put", "d", 22, 40),
    makeOperation("put", "e", 31, 32),
  ];
  const part = new Part(keyValueStore("$"), keyValueStoreHints("$", false), [first, beside, inside, ...others]);
  expect(new HistoryWindow(part, 30, 1).kept).toEqual([
    first,
    beside,
    makeOperation("append", "c", 15),
    inside,
    makeOperation("put", "d", 22),
  ]);
});

test("a window's sources are the latest earlier writes of each value that it returned", () => {
  const puts = [..."aabc"].map((value, i) => makeOperation("put", value, 2 * i, 2 * i + 1));
  const rest = [
    makeOperation("get", "a", 10, 11),
    makeOperation("get", "c", 12, 13),
    makeOperation("put", "d", 14, 30),
  ];
  const { part, originalOf } = new HistoryWindow(partOf([...puts, ...rest]), 20, 3).withSources();
  expect(part.operations.map(originalOf)).toEqual([puts[1], puts[3], ...rest]);
});

describe("a history with a wrong get as its 100th operation", () => {
  const WRONG_AT = 99;

  /**
   * Returns the operations left and the steps spent. `writes` replaces some of the history's gets, which all return "".
   */
  function measureNarrowing(
    length: number,
    writes: Record<number, SampleOperation["input"]["op"]>,
    steps = BUDGET.steps,
  ): [number, number] {
    const part = partOf(
      times(length, (i) => makeOperation(writes[i] ?? "get", i === WRONG_AT ? "x" : "", 2 * i, 2 * i + 1)),
    );
    const spent = { steps: 0 };
    const search = { horizon: 2 * WRONG_AT + 1 } as OrderFinder;
    return [narrowToWindow(part, search, { ...BUDGET, steps }, spent).part.operations.length, spent.steps];
  }

  test("is narrowed to the last put that is at least 32 operations back", () => {
    expect(measureNarrowing(1_001, { 68: "put" })).toEqual([32, 32]);
    expect(measureNarrowing(1_001, { 0: "put", 69: "put" })[0]).toBe(100);
  });

  test("stays whole if it is short, has no put, or the budget runs out", () => {
    expect(measureNarrowing(1_000, { 68: "put" })).toEqual([1_000, 0]);
    expect(measureNarrowing(1_001, {})).toEqual([1_001, 0]);
    expect(measureNarrowing(1_001, { 68: "put" }, 0)).toEqual([1_001, 0]);
    expect(measureNarrowing(1_001, { 0: "put", 68: "put", 90: "append" }, 5)[0]).toBe(1_001);
  });

  test("stays whole if windows of 32 and 64 operations are both linearizable", () => {
    const [length, steps] = measureNarrowing(1_001, { 0: "put", 36: "put", 68: "put", [WRONG_AT]: "put" });
    expect([length, steps]).toEqual([1_001, 32 + 64]);
  });
});

test("a long history stays whole if its model gives no hints, and the very first write can be a source", () => {
  const whole = new Part(
    keyValueStore(""),
    undefined,
    times(1_001, (i) => makeOperation("get", "", 2 * i, 2 * i + 1)),
  );
  expect(narrowToWindow(whole, { horizon: 99 } as OrderFinder, BUDGET, { steps: 0 }).part).toBe(whole);
  const history = [makeOperation("put", "a", 0, 1), makeOperation("put", "b", 2, 3), makeOperation("get", "a", 4, 5)];
  expect(new HistoryWindow(partOf(history), 5, 1).withSources().part.operations).toEqual(history);
});
