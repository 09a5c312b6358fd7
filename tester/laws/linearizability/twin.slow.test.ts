import { BUDGET } from "./budget";
import { check } from "./check";
import type { SearchHints } from "./search-hints";
import { keyValueHints, keyValueStoreHints } from "./key-value";
import { registerHints } from "./register";
import {
  keyValueWorkload,
  mixedWorkload,
  registerWorkload,
  simulate,
  type SimulatedWorkload,
} from "./simulated.fixture";
import { isLinearizable, isRightOrder } from "./twin.fixture";

/** Counts the linearizable histories. Each is checked with and without search hints, and by the brute-force checker. */
function agreement<Input, Output>(
  workload: SimulatedWorkload<Input, Output>,
  hints: SearchHints<Input, Output, string>,
  seeds: number,
): { linearizable: number; not: number; open: number } {
  const counts = { linearizable: 0, not: 0, open: 0 };
  const { model } = workload;
  for (let seed = 1; seed <= seeds; seed++) {
    const shape = { clients: 2 + (seed % 3), operations: 4 + (seed % 4), openPpm: (seed % 2) * 80_000 };
    const history = simulate(workload, { seed, ...shape, flawPpm: (seed % 5) * 250_000 });
    const verdict = check(model, history, BUDGET, hints);
    const isRight = isLinearizable(model, history);
    const about = `seed ${seed}`;
    expect([about, verdict.kind]).toEqual([about, isRight ? "linearizable" : "not"]);
    expect([about, check(model, history).kind]).toEqual([about, verdict.kind]);
    if (verdict.kind === "linearizable") {
      for (const { part, order } of verdict.parts) {
        const returned = history.filter((each) => each.returnedAt !== undefined && model.partOf(each.input) === part);
        expect([about, isRightOrder(model, order)]).toEqual([about, true]);
        expect(returned.every((each) => order.includes(each))).toBe(true);
        expect(new Set(order).size).toBe(order.length);
      }
    } else if (verdict.kind === "not") {
      const { smallest, prefix, stuck } = verdict;
      expect([about, isLinearizable(model, smallest)]).toEqual([about, false]);
      expect([about, isRightOrder(model, prefix)]).toEqual([about, true]);
      expect([about, stuck.length > 0]).toEqual([about, true]);
      for (const next of stuck) expect([about, isRightOrder(model, [...prefix, next])]).toEqual([about, false]);
    }
    counts[isRight ? "linearizable" : "not"]++;
    if (history.some(({ returnedAt }) => returnedAt === undefined)) counts.open++;
  }
  return counts;
}

describe("agrees with the brute-force checker and gives evidence for its verdict", () => {
  test("key/value stores", () => {
    const twoKeys = agreement(keyValueWorkload(2), keyValueHints, 300);
    const oneKey = agreement(keyValueWorkload(1), keyValueHints, 300);
    const appends = agreement(keyValueWorkload(1, { puts: true }), keyValueHints, 300);
    const likeValues = agreement(keyValueWorkload(1, { uniqueValues: true }), keyValueHints, 300);
    for (const counts of [twoKeys, oneKey, appends, likeValues])
      expect(Math.min(...Object.values(counts))).toBeGreaterThan(30);
  });

  test("keys that hold both strings and other values", () => {
    const counts = agreement(mixedWorkload(), keyValueStoreHints('"', false), 400);
    expect(Math.min(...Object.values(counts))).toBeGreaterThan(30);
  });

  test("registers", () => {
    const few = agreement(registerWorkload(2), registerHints, 400);
    const more = agreement(registerWorkload(4), registerHints, 400);
    for (const counts of [few, more]) expect(Math.min(...Object.values(counts))).toBeGreaterThan(20);
  });
});
