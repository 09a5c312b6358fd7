import { BUDGET } from "./budget";
import { check } from "./check";
import { keyValue, keyValueHints } from "./key-value";
import { makeOperation, type SampleOperation } from "./operations.fixture";

const checkKeyValue = (operations: readonly SampleOperation[], budget = BUDGET) =>
  check(keyValue, operations, budget, keyValueHints);
const kindOf = (...operations: SampleOperation[]) => checkKeyValue(operations).kind;

/** Histories with an obvious verdict. */
describe("by hand", () => {
  test("nothing", () => expect(checkKeyValue([])).toEqual({ kind: "linearizable", parts: [] }));

  test("an unwritten key reads as empty, and appending to it acts as a put", () => {
    expect(
      kindOf(makeOperation("get", "", 0, 1), makeOperation("append", "a", 2, 3), makeOperation("get", "a", 4, 5)),
    ).toBe("linearizable");
    expect(kindOf(makeOperation("get", "a", 0, 1))).toBe("not");
  });

  test("a get may miss a concurrent write, but must see a completed one", () => {
    expect(kindOf(makeOperation("put", "a", 0, 3), makeOperation("get", "", 1, 2))).toBe("linearizable");
    expect(kindOf(makeOperation("put", "a", 0, 3), makeOperation("get", "a", 1, 2))).toBe("linearizable");
    expect(kindOf(makeOperation("put", "a", 0, 1), makeOperation("get", "", 2, 3))).toBe("not");
  });

  test("once a get has seen a write, later gets must see it too", () => {
    expect(
      kindOf(makeOperation("put", "a", 0, 9), makeOperation("get", "a", 1, 2), makeOperation("get", "", 3, 4)),
    ).toBe("not");
    expect(
      kindOf(makeOperation("put", "a", 0, 9), makeOperation("get", "", 1, 2), makeOperation("get", "a", 3, 4)),
    ).toBe("linearizable");
  });

  test("a pending operation takes effect at any time after its invocation, or never", () => {
    const open = makeOperation("append", "a", 2);
    expect(kindOf(open, makeOperation("get", "", 4, 5), makeOperation("get", "a", 6, 7))).toBe("linearizable");
    expect(kindOf(open, makeOperation("get", "", 4, 5))).toBe("linearizable");
    expect(kindOf(open, makeOperation("get", "a", 0, 1))).toBe("not");
    expect(kindOf(open, makeOperation("get", "aa", 4, 5))).toBe("not");
    expect(kindOf(open, makeOperation("get", "a", 4, 5), makeOperation("get", "", 6, 7))).toBe("not");
  });

  test("a get that never returned is ignored", () => {
    expect(kindOf(makeOperation("put", "a", 0, 1), makeOperation("get", "", 2))).toBe("linearizable");
  });
});

test("keys are checked separately, and a violation takes precedence over an unknown verdict", () => {
  const right = [
    makeOperation("append", "a", 0, 10, "a"),
    makeOperation("append", "b", 1, 11, "a"),
    makeOperation("get", "ba", 20, 21, "a"),
  ];
  const wrong = [makeOperation("put", "x", 2, 3, "b"), makeOperation("get", "", 4, 5, "b")];
  const noSteps = { ...BUDGET, steps: 0 };
  expect(checkKeyValue([...right, ...wrong], noSteps)).toMatchObject({ kind: "unknown", part: "a" });
  expect(checkKeyValue([...right, ...wrong], { ...BUDGET, steps: 1 })).toMatchObject({ kind: "not", part: "b" });
  expect(checkKeyValue([...wrong, ...right])).toMatchObject({ kind: "not", part: "b" });
  expect(checkKeyValue(right, noSteps)).toEqual({
    kind: "unknown",
    part: "a",
    why: "no verdict after 0 steps of the search",
  });
  expect(checkKeyValue(right, { ...BUDGET, memoryBytes: 0 })).toEqual({
    kind: "unknown",
    part: "a",
    why: "no verdict within 0 MiB of memory",
  });
  expect(checkKeyValue(right)).toEqual({
    kind: "linearizable",
    parts: [{ part: "a", order: [right[1], right[0], right[2]] }],
  });
});

test("a violation lists the smallest set, the longest valid prefix and the stuck operations", () => {
  const a = makeOperation("put", "a", 0, 1);
  const b = makeOperation("append", "b", 2, 3);
  const c = makeOperation("append", "c", 4, 5);
  const sees = makeOperation("get", "abc", 6, 7);
  const misses = makeOperation("get", "ab", 8, 9);
  const later = [makeOperation("append", "d", 10, 11), makeOperation("get", "abcd", 12, 13)];
  expect(checkKeyValue([a, b, c, sees, misses, ...later])).toEqual({
    kind: "not",
    part: "k",
    smallest: [a, b, c, misses],
    prefix: [a, b, c, sees],
    stuck: [misses],
  });
});

test("steps add up over the keys, and the memory limit is reported in MiB", () => {
  const spent = { steps: 0 };
  check(keyValue, [makeOperation("get", "", 0, 1, "a"), makeOperation("get", "", 2, 3, "b")], BUDGET, undefined, spent);
  expect(spent.steps).toBe(2);
  const large = [makeOperation("put", "x".repeat(2 ** 20), 0, 1)];
  expect(check(keyValue, large, { steps: 9, memoryBytes: 2 ** 21 })).toMatchObject({
    why: "no verdict within 2 MiB of memory",
  });
  expect(check(keyValue, large).kind).toBe("linearizable");
});

test("the smallest set is in order of invocation, even with a pending operation", () => {
  const history = [makeOperation("append", "a", 0), makeOperation("get", "aa", 1, 2)];
  expect(checkKeyValue(history.toReversed())).toMatchObject({ smallest: history });
});
