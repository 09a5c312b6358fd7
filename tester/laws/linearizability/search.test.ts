import { BUDGET } from "./budget";
import { check } from "./check";
import type { SearchHints } from "./search-hints";
import { keyValue, keyValueHints, keyValueStoreHints } from "./key-value";
import { makeOperation, partOf, times, type SampleOperation } from "./operations.fixture";
import { Part } from "./part";
import { registerHints } from "./register";
import { OrderFinder } from "./search";
import {
  keyValueWorkload,
  mixedWorkload,
  registerWorkload,
  simulate,
  type SimulatedWorkload,
} from "./simulated.fixture";
import { isLinearizable, isRightOrder } from "./twin.fixture";

function runSearch(part: ReturnType<typeof partOf>, steps = 5_000) {
  const search = new OrderFinder(part);
  return { found: search.run({ ...BUDGET, steps }), steps: search.steps, horizon: search.horizon };
}

const withoutHints = (operations: SampleOperation[]) => new Part(keyValue, undefined, operations);
const concurrent = (op: "put" | "append", values: string): SampleOperation[] =>
  [...values].map((value, i) => makeOperation(op, value, i, 500 + i));
const pending = (...values: string[]): SampleOperation[] => values.map((value, i) => makeOperation("append", value, i));
const gets = (...values: string[]): SampleOperation[] =>
  values.map((value, i) => makeOperation("get", value, 1_000 + 2 * i, 1_001 + 2 * i));

test.each<[string, SampleOperation[], string]>([
  ["either of two pairs builds a value", [...pending("a", "bc", "ab", "c"), ...gets("abc", "abca")], "order"],
  [
    "equal appends are used up one by one",
    [...pending("a", "a", "a", "a", "aa", "aa"), ...gets("aa", "aaa", "aaaa", "aaaaa")],
    "order",
  ],
  [
    "the second of two equal appends begins too late",
    [...pending("a"), ...gets("aa"), makeOperation("append", "a", 2_000)],
    "none",
  ],
  [
    "a put of the current value is needed later",
    [makeOperation("put", "", 0, 9), makeOperation("put", "a", 1, 2), ...gets("")],
    "order",
  ],
])("%s", (_, history, found) => {
  expect([partOf, withoutHints].map((make) => runSearch(make(history)).found)).toEqual([found, found]);
});

describe("pruning keeps the search within its budget", () => {
  test.each<[string, SampleOperation[], string, number]>([
    [
      "valid gets are taken at once",
      [...times(9, (i) => makeOperation("get", "", i, 500 + i)), ...gets("x")],
      "none",
      10,
    ],
    [
      "a wrong order of appends is a dead end",
      [...concurrent("append", "abcdefgh"), ...gets("hgfedcba")],
      "order",
      250,
    ],
    [
      "puts that nobody saw are taken together",
      [...concurrent("put", "abcdefgh"), makeOperation("put", "z", 600, 601), ...gets("z", "zz")],
      "none",
      50,
    ],
    ["writes after the last get need no order", concurrent("put", "abcdefgh"), "order", 8],
    [
      "equal positions are visited once",
      [...concurrent("append", "aaaaaa"), ...gets("aaaaaaa")],
      "none",
      6 * 6 * 2 ** 4,
    ],
  ])("%s", (_, history, found, steps) => {
    expect(runSearch(partOf(history), steps).found).toBe(found);
    expect(runSearch(partOf(history), steps).steps).toBeLessThanOrEqual(steps);
  });

  test.each<[string, SampleOperation[], number]>([
    ["no put", [], 0],
    ["a put that begins after the get", [makeOperation("put", "x", 2_000, 2_001), makeOperation("put", "x", 2_002)], 0],
    ["a put of another value", [makeOperation("put", "y", 900, 901)], 1],
    ["a pending put of another value", [makeOperation("put", "y", 900), makeOperation("get", "y", 2_000, 2_001)], 1],
  ])("a get stays out of reach with %s, so the search ends after the first append", (_, others, putsExamined) => {
    const appends = times(5, (i) => makeOperation("append", "a", 2 * i, 2 * i + 1));
    expect(runSearch(partOf([...appends, ...gets("x"), ...others]))).toEqual({
      found: "none",
      steps: 2 + putsExamined,
      horizon: 1_001,
    });
  });

  test("a put that keeps a get within reach is looked up once", () => {
    const appends = times(5, (i) => makeOperation("append", "a", 2 * i, 2 * i + 1));
    expect(runSearch(partOf([makeOperation("put", "x", 900, 901), ...appends, ...gets("x")])).steps).toBe(7 + 1);
  });

  test("the search looks 16 gets ahead", () => {
    const steps = (right: number): number =>
      runSearch(
        partOf([
          makeOperation("append", "a", 0, 1),
          makeOperation("append", "b", 2, 3),
          ...gets(...times(right, () => "ab"), "x"),
        ]),
      ).steps;
    expect([steps(15), steps(16)]).toEqual([2, 2 + 17]);
  });

  test("a pending operation that changes nothing is examined but not taken", () => {
    expect(runSearch(withoutHints([...pending(""), ...gets("x")]))).toEqual({
      found: "none",
      steps: 2,
      horizon: 1_001,
    });
  });
});

test("seventy operations may be in progress", () => {
  const waiting = times(70, (i) => makeOperation("append", "z", i, 2_000 + i));
  const appends = ["a", "b", "ab"].map((value, i) => makeOperation("append", value, 400 + i, 3_000 + i));
  expect(runSearch(partOf([...waiting, ...appends, ...gets("ab", "aba")]), 1e6).found).toBe("order");
});

test.each<[string, () => [SimulatedWorkload<unknown, unknown>, SearchHints<unknown, unknown, string>]]>([
  ["unique values", () => [keyValueWorkload(1), keyValueHints]],
  ["repeated values", () => [keyValueWorkload(1, { uniqueValues: true }), keyValueHints]],
  ["values of several types", () => [mixedWorkload(), keyValueStoreHints('"', false)]],
  ["a register", () => [registerWorkload(3), registerHints]],
])("each verdict on a short history comes with a proof: %s", (_, make) => {
  const [workload, hints] = make();
  const { model } = workload;
  const isProven = (seed: number): boolean => {
    const history = simulate(workload, {
      seed,
      clients: 3,
      operations: 9,
      openPpm: (seed % 2) * 200_000,
      flawPpm: (seed % 3) * 200_000,
    });
    const verdict = check(model, history, BUDGET, seed % 5 === 0 ? undefined : hints);
    if (verdict.kind === "unknown") return false;
    if (verdict.kind === "linearizable") {
      const [{ order }] = verdict.parts;
      return (
        isRightOrder(model, order) &&
        new Set(order).size === order.length &&
        history.every((each) => each.returnedAt === undefined || order.includes(each))
      );
    }
    const { prefix, stuck, smallest } = verdict;
    return (
      !isLinearizable(model, history) &&
      !isLinearizable(model, smallest) &&
      isRightOrder(model, prefix) &&
      stuck.length > 0 &&
      !stuck.some((next) => isRightOrder(model, [...prefix, next]))
    );
  };
  expect(times(60, (i) => i + 1).filter((seed) => !isProven(seed))).toEqual([]);
});

test("a failure shows the longest order that was tried, and the stuck operations in order of return", () => {
  const [a, b] = concurrent("append", "ab");
  const seen = makeOperation("get", "ba", 600, 601);
  const slow = makeOperation("get", "x", 602, 609);
  const quick = makeOperation("get", "y", 603, 604);
  const seenFirst = { ...seen, output: "ab" };
  expect(check(keyValue, [a, b, seen, slow, quick])).toMatchObject({ prefix: [b, a, seen], stuck: [quick, slow] });
  expect(check(keyValue, [a, b, seenFirst, slow, quick])).toMatchObject({ prefix: [a, b, seenFirst] });
});

test("a failure extends the order beyond an early dead end", () => {
  const prefix = [
    makeOperation("append", "a", 0, 1),
    makeOperation("append", "b", 2, 3),
    makeOperation("get", "ab", 4, 5),
  ];
  expect(check(keyValue, [...prefix, ...gets("x")], BUDGET, keyValueHints)).toMatchObject({
    prefix,
    stuck: gets("x"),
  });
});

test("a put that has taken effect keeps no get within reach", () => {
  const appends = times(5, (i) => makeOperation("append", "a", 2 * i + 2, 2 * i + 3));
  expect(runSearch(partOf([makeOperation("put", "x", 0, 1), ...appends, ...gets("x")]))).toMatchObject({
    found: "none",
    steps: 3,
  });
});

test("the stack of candidates grows with the depth of the search", () => {
  const appends = times(300, (i) => makeOperation("append", "a", 2 * i, 2 * i + 1));
  expect(runSearch(partOf([...appends, ...gets("a".repeat(300))])).found).toBe("order");
});

test("an order includes no pending operation that it doesn't need", () => {
  expect(check(keyValue, [...pending("a"), ...gets("")])).toMatchObject({ parts: [{ order: gets("") }] });
});
