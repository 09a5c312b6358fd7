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

/** Checks histories twice: with the model's own automaton, and by calling the model for each state. */
function agreement<Input, Output>(
  workload: SimulatedWorkload<Input, Output>,
  hints: SearchHints<Input, Output, string>,
): { linearizable: number; not: number } {
  const counts = { linearizable: 0, not: 0 };
  for (let seed = 1; seed <= 200; seed++) {
    const shape = {
      clients: 2 + (seed % 4),
      operations: 30,
      openPpm: (seed % 3) * 30_000,
      flawPpm: (seed % 4) * 80_000,
    };
    const history = simulate(workload, { seed, ...shape });
    const { automaton: _, ...withoutAutomaton } = hints;
    const [made, asked] = [hints, withoutAutomaton].map((each) => check(workload.model, history, BUDGET, each));
    expect([seed, made.kind]).toEqual([seed, asked.kind]);
    if (made.kind === "not" && asked.kind === "not") expect([seed, made.smallest]).toEqual([seed, asked.smallest]);
    if (made.kind !== "unknown") counts[made.kind]++;
  }
  return counts;
}

test.each<[string, SimulatedWorkload<never, never>, SearchHints<never, never, string>]>([
  ["keys", keyValueWorkload(1), keyValueHints],
  ["keys that are only appended to", keyValueWorkload(1, { puts: true }), keyValueHints],
  ["keys of few texts", keyValueWorkload(1, { uniqueValues: true }), keyValueHints],
  ["keys of any values", mixedWorkload(), keyValueStoreHints('"', false)],
  ["registers of two values", registerWorkload(2), registerHints],
  ["registers of many", registerWorkload(20), registerHints],
] as never)("%s: the automaton agrees with the model", (_, workload, hints) => {
  const counts = agreement(workload, hints);
  expect(Math.min(counts.linearizable, counts.not)).toBeGreaterThan(20);
});
