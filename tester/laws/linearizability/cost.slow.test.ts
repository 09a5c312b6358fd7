import { check, type Spent } from "./check";
import type { SearchHints } from "./search-hints";
import { keyValueHints } from "./key-value";
import { registerHints } from "./register";
import { keyValueWorkload, registerWorkload, simulate, type SimulatedWorkload } from "./simulated.fixture";

/** Plenty of steps for these histories, but little memory. */
const BUDGET = { steps: 5_000_000, memoryBytes: 64 * 1024 * 1024 };

const appends = keyValueWorkload(1);
/** A hundred appends for each get, so the value grows long. */
const longTexts: typeof appends = {
  ...appends,
  ask: (draw, tag) =>
    draw(0, 99) === 0 ? { op: "get", key: "0", value: "" } : { op: "append", key: "0", value: `x ${tag} y` },
};

const WORKLOADS: [string, SimulatedWorkload<never, never>, SearchHints<never, never, string>][] = [
  ["gets, puts and appends", keyValueWorkload(1), keyValueHints],
  ["appends", longTexts, keyValueHints],
  ["a register", registerWorkload(5), registerHints],
] as never;

describe.each(WORKLOADS)("%s", (_, workload, hints) => {
  test.each([1, 3, 10])("%i clients: search steps grow linearly with the operations on one key", (clients) => {
    const perOperation = [1_000, 10_000].map((operations) => {
      const history = simulate(workload, { seed: 1, clients, operations, openPpm: 0, flawPpm: 0 });
      const spent: Spent = { steps: 0 };
      expect(check(workload.model, history, BUDGET, hints, spent).kind).toBe("linearizable");
      return spent.steps / operations;
    });
    expect(perOperation[0]).toBeLessThan(10 * clients);
    expect(perOperation[1]).toBeLessThan(perOperation[0] * 1.5);
  });

  test("a history with many pending operations is cheap to check", () => {
    const history = simulate(workload, { seed: 1, clients: 3, operations: 10_000, openPpm: 10_000, flawPpm: 0 });
    expect(history.filter(({ returnedAt }) => returnedAt === undefined).length).toBeGreaterThan(50);
    const spent: Spent = { steps: 0 };
    expect(check(workload.model, history, BUDGET, hints, spent).kind).toBe("linearizable");
    expect(spent.steps).toBeLessThan(100 * 10_000);
  });
});

test("an operation that spans the whole history is cheap to check", () => {
  const history = simulate(appends, { seed: 1, clients: 3, operations: 10_000, openPpm: 0, flawPpm: 0 });
  const end = Math.max(...history.map(({ returnedAt }) => returnedAt!));
  const slow = { client: "C9", input: { op: "append", key: "0", value: "slow" } as const, output: "" };
  history.push({ ...slow, invokedAt: -1, returnedAt: end + 1 });
  const spent: Spent = { steps: 0 };
  expect(check(appends.model, history, BUDGET, keyValueHints, spent).kind).toBe("linearizable");
  expect(spent.steps).toBeLessThan(20 * 10_000);
});
