import { BUDGET } from "./budget";
import { check } from "./check";
import { keyValue, keyValueHints } from "./key-value";
import { type KeyValueInput } from "./model-operations";
import type { Operation } from "./operation";
import { keyValueWorkload, simulate } from "./simulated.fixture";
import { WholeStore, wholeStoreHints } from "./whole-store.fixture";

type CheckedOperation = Operation<KeyValueInput, string>;

const checkKeyValue = (operations: readonly CheckedOperation[], budget = BUDGET) =>
  check(keyValue, operations, budget, keyValueHints);

test("checking the whole store gives the same verdict as checking each key", () => {
  const counts = { linearizable: 0, not: 0, unknown: 0 };
  for (let seed = 1; seed <= 200; seed++) {
    const shape = { clients: 4, operations: 80, openPpm: 5_000, flawPpm: (seed % 2) * 30_000 };
    const history = simulate(keyValueWorkload(3), { seed, ...shape });
    const whole = new WholeStore(history.map(({ input }) => input.key));
    const { kind } = checkKeyValue(history);
    expect([seed, check(whole, history, BUDGET, wholeStoreHints(whole)).kind]).toEqual([seed, kind]);
    expect([seed, check(whole, history).kind]).toEqual([seed, kind]);
    counts[kind]++;
  }
  expect(counts.unknown).toBe(0);
  expect(Math.min(counts.linearizable, counts.not)).toBeGreaterThan(20);
});

test("a correct history of 50 clients on 10 keys is linearizable, even with pending operations", () => {
  const shape = { clients: 50, operations: 2_000, flawPpm: 0 };
  for (const openPpm of [0, 5_000]) {
    expect(checkKeyValue(simulate(keyValueWorkload(10), { seed: 1, ...shape, openPpm })).kind).toBe("linearizable");
  }
});
