import { makeOperation, partOf } from "./operations.fixture";
import { keyValue, keyValueHints } from "./key-value";
import type { Operation } from "./operation";
import { Part } from "./part";
import { minimizeViolation } from "./smallest";

const BUDGET = { steps: 100_000, memoryBytes: 1e8 };

test("nothing is removed without search hints or a search budget", () => {
  const put = {
    client: "C0",
    input: { op: "put" as const, key: "", value: "a" },
    output: "",
    invokedAt: 0,
    returnedAt: 1,
  };
  const get = { ...put, input: { op: "get" as const, key: "", value: "" }, invokedAt: 2, returnedAt: 3 };
  const history: Operation<typeof put.input | typeof get.input, string>[] = [put, { ...get, output: "a" }, get];
  expect(minimizeViolation(new Part(keyValue, undefined, history) as never, BUDGET)).toEqual([0, 1, 2]);
  expect(minimizeViolation(new Part(keyValue, keyValueHints, history) as never, { ...BUDGET, steps: 0 })).toEqual([
    0, 1, 2,
  ]);
  const noMemory = { ...BUDGET, memoryBytes: 0 };
  expect(minimizeViolation(new Part(keyValue, keyValueHints, history) as never, noMemory)).toEqual([0, 1, 2]);
  expect(minimizeViolation(new Part(keyValue, keyValueHints, history) as never, BUDGET)).toEqual([0, 2]);
});

test("keeps the writes that the wrong get saw, one that it missed, and the earliest wrong get", () => {
  const writes = [..."xabc"].map((value, i) => makeOperation(i < 2 ? "put" : "append", value, 2 * i, 2 * i + 1));
  const part = partOf([
    ...writes,
    makeOperation("get", "abc", 10, 11),
    makeOperation("get", "a", 12, 13),
    makeOperation("get", "a", 14, 15),
  ]);
  const spent = { steps: 0 };
  expect(minimizeViolation(part, BUDGET, spent)).toEqual([1, 2, 5]);
  expect(spent.steps).toBeGreaterThan(part.operations.length);
  expect(spent.steps).toBeLessThan(200);
  // All searches share the budget.
  expect(minimizeViolation(part, { ...BUDGET, steps: 12 }).length).toBeGreaterThan(3);
});
