import type { Json } from "../engine/trace/json-value";
import { violationIn, END, invoke, type TimedEventData } from "./made-trace.fixture";
import { linearizableAs, type ServiceModel } from "./service-model";

/** `next` counts from 1, and `reset` returns nothing. */
const COUNTER: ServiceModel<number> = {
  initial: 0,
  step: (count, op) => (op === "reset" ? { state: 0 } : { state: count + 1, result: count + 1 }),
};

/** Each clerk performs one operation. */
const begin = (clerk: number, op = "next", key = "a"): TimedEventData => invoke(3 + clerk, op, key, undefined, clerk);
const end = (clerk: number, result: Json): TimedEventData => ({
  kind: "ok",
  server: 3 + clerk,
  operation: clerk,
  reply: JSON.stringify(result),
});
const judgeEvents = (events: TimedEventData[], more: Partial<ServiceModel<number>> = {}) =>
  violationIn([...events, END], [linearizableAs({ ...COUNTER, ...more })]);

test("only operations that overlap may take effect out of order", () => {
  expect(judgeEvents([begin(0), begin(1), end(0, 2), end(1, 1)])).toBeUndefined();
  expect(judgeEvents([begin(0), end(0, 2), begin(1), end(1, 1)])?.law).toBe("linearizable");
});

test("a failure lists the valid order, and compares the next results with the model's", () => {
  const valid = [begin(0, "reset"), end(0, null), begin(1), end(1, 1)];
  expect(judgeEvents([...valid, begin(2), begin(3), end(3, 8), end(2, 7)])).toMatchObject({
    what: "No order of the operations on the service explains their results.",
    expected: `C3's next("a") → 2 or C2's next("a") → 2`,
    got: `C3's next("a") → 8 and C2's next("a") → 7`,
    evidence: [
      `0.100 s to 0.200 s      C0  reset("a")`,
      `0.300 s to 0.400 s      C1  next("a") → 1`,
      `0.500 s to 0.800 s      C2  next("a") → 7`,
      `0.600 s to 0.700 s      C3  next("a") → 8`,
    ],
  });
});

test("each part has its own state", () => {
  const withResult = (result: number) =>
    judgeEvents([begin(0), end(0, 1), begin(1, "next", "b"), end(1, result)], { partOf: (_, [key]) => key as string });
  expect(withResult(1)).toBeUndefined();
  expect(withResult(2)?.what).toContain('operations on "b"');
});

test("an operation with an uncertain result takes effect once or never", () => {
  const withResult = (result: number) =>
    judgeEvents([begin(0), end(0, "maybe"), begin(1), end(1, result)], { isUncertain: (each) => each === "maybe" });
  expect([withResult(1), withResult(2)]).toEqual([undefined, undefined]);
  expect(withResult(3)?.evidence?.[0]).toMatch(/no answer +C0 {2}next\("a"\)$/);
});

test("results are compared regardless of key order", () => {
  expect(
    judgeEvents([begin(0), end(0, { c: 3, a: 1, b: 2 })], {
      step: (state) => ({ state, result: { b: 2, c: 3, a: 1 } }),
    }),
  ).toBeUndefined();
});

test("a failure reuses the steps of the search", () => {
  const step = jest.fn(COUNTER.step);
  judgeEvents([begin(0), end(0, 2)], { step });
  expect(step).toHaveBeenCalledTimes(1);
});

test("a step that returns no state is an error of the model", () => {
  const law = linearizableAs({ initial: 0, step: () => undefined as never });
  const check = law.fold({ servers: 3 } as never, undefined as never, undefined as never);
  expect(() => [begin(0), end(0, 1), END].map((event, n) => check({ n, atUs: n, ...event }))).toThrow(
    "must return { state, result }, but for next",
  );
});

test("the model's step gets the initial state, the operation and its arguments", () => {
  const step = jest.fn(COUNTER.step);
  expect(judgeEvents([begin(0), end(0, 8)], { initial: 7, step })).toBeUndefined();
  expect(step).toHaveBeenCalledWith(7, "next", ["a"]);
});

test("whether a result is uncertain may depend on the operation", () => {
  expect(judgeEvents([begin(0), end(0, 9)], { isUncertain: (_, op) => op === "next" })).toBeUndefined();
});

test("a counter may not return the same number twice", () => {
  expect(judgeEvents([begin(0), end(0, 1), begin(1), end(1, 1)])?.law).toBe("linearizable");
});

test("an operation's part may depend on its name", () => {
  expect(judgeEvents([begin(0), end(0, 1), begin(1, "other"), end(1, 1)], { partOf: (op) => op })).toBeUndefined();
});
