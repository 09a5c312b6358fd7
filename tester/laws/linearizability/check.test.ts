import { BUDGET } from "./budget";
import { check } from "./check";
import { keyValue, keyValueHints } from "./key-value";
import { asked, type SampleOperation } from "./operations.fixture";

const judged = (operations: readonly SampleOperation[], budget = BUDGET) =>
  check(keyValue, operations, budget, keyValueHints);
const kindOf = (...operations: SampleOperation[]) => judged(operations).kind;

/** Histories with an obvious verdict. */
describe("by hand", () => {
  test("nothing", () => expect(judged([])).toEqual({ kind: "linearizable", parts: [] }));

  test("an unwritten key reads as empty, and appending to it acts as a put", () => {
    expect(kindOf(asked("get", "", 0, 1), asked("append", "a", 2, 3), asked("get", "a", 4, 5))).toBe("linearizable");
    expect(kindOf(asked("get", "a", 0, 1))).toBe("not");
  });

  test("a get may miss a concurrent write, but must see a completed one", () => {
    expect(kindOf(asked("put", "a", 0, 3), asked("get", "", 1, 2))).toBe("linearizable");
    expect(kindOf(asked("put", "a", 0, 3), asked("get", "a", 1, 2))).toBe("linearizable");
    expect(kindOf(asked("put", "a", 0, 1), asked("get", "", 2, 3))).toBe("not");
  });

  test("once a get has seen a write, later gets must see it too", () => {
    expect(kindOf(asked("put", "a", 0, 9), asked("get", "a", 1, 2), asked("get", "", 3, 4))).toBe("not");
    expect(kindOf(asked("put", "a", 0, 9), asked("get", "", 1, 2), asked("get", "a", 3, 4))).toBe("linearizable");
  });

  test("a pending operation takes effect at any time after its invocation, or never", () => {
    const open = asked("append", "a", 2);
    expect(kindOf(open, asked("get", "", 4, 5), asked("get", "a", 6, 7))).toBe("linearizable");
    expect(kindOf(open, asked("get", "", 4, 5))).toBe("linearizable");
    expect(kindOf(open, asked("get", "a", 0, 1))).toBe("not");
    expect(kindOf(open, asked("get", "aa", 4, 5))).toBe("not");
    expect(kindOf(open, asked("get", "a", 4, 5), asked("get", "", 6, 7))).toBe("not");
  });

  test("a get that never returned is ignored", () => {
    expect(kindOf(asked("put", "a", 0, 1), asked("get", "", 2))).toBe("linearizable");
  });
});

test("keys are checked separately, and a violation takes precedence over an unknown verdict", () => {
  const right = [asked("append", "a", 0, 10, "a"), asked("append", "b", 1, 11, "a"), asked("get", "ba", 20, 21, "a")];
  const wrong = [asked("put", "x", 2, 3, "b"), asked("get", "", 4, 5, "b")];
  const noSteps = { ...BUDGET, steps: 0 };
  expect(judged([...right, ...wrong], noSteps)).toMatchObject({ kind: "unknown", part: "a" });
  expect(judged([...right, ...wrong], { ...BUDGET, steps: 1 })).toMatchObject({ kind: "not", part: "b" });
  expect(judged([...wrong, ...right])).toMatchObject({ kind: "not", part: "b" });
  expect(judged(right, noSteps)).toEqual({ kind: "unknown", part: "a", why: "no verdict after 0 steps of the search" });
  expect(judged(right, { ...BUDGET, memoryBytes: 0 })).toEqual({
    kind: "unknown",
    part: "a",
    why: "no verdict within 0 MiB of memory",
  });
  expect(judged(right)).toEqual({
    kind: "linearizable",
    parts: [{ part: "a", order: [right[1], right[0], right[2]] }],
  });
});

test("a violation lists the smallest set, the longest valid prefix and the stuck operations", () => {
  const [a, b, c] = [asked("put", "a", 0, 1), asked("append", "b", 2, 3), asked("append", "c", 4, 5)];
  const [sees, misses] = [asked("get", "abc", 6, 7), asked("get", "ab", 8, 9)];
  const later = [asked("append", "d", 10, 11), asked("get", "abcd", 12, 13)];
  expect(judged([a, b, c, sees, misses, ...later])).toEqual({
    kind: "not",
    part: "k",
    smallest: [a, b, c, misses],
    prefix: [a, b, c, sees],
    stuck: [misses],
  });
});

test("steps add up over the keys, and the memory limit is reported in MiB", () => {
  const spent = { steps: 0 };
  check(keyValue, [asked("get", "", 0, 1, "a"), asked("get", "", 2, 3, "b")], BUDGET, undefined, spent);
  expect(spent.steps).toBe(2);
  const large = [asked("put", "x".repeat(2 ** 20), 0, 1)];
  expect(check(keyValue, large, { steps: 9, memoryBytes: 2 ** 21 })).toMatchObject({
    why: "no verdict within 2 MiB of memory",
  });
  expect(check(keyValue, large).kind).toBe("linearizable");
});

test("the smallest set is in order of invocation, even with a pending operation", () => {
  const history = [asked("append", "a", 0), asked("get", "aa", 1, 2)];
  expect(judged(history.toReversed())).toMatchObject({ smallest: history });
});
