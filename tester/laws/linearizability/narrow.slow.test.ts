import { BUDGET } from "./budget";
import { check } from "./check";
import type { SearchHints } from "./search-hints";
import { keyValueHints } from "./key-value";
import { HistoryWindow } from "./narrow";
import type { Operation } from "./operation";
import { Part } from "./part";
import { registerHints } from "./register";
import { keyValueWorkload, registerWorkload, simulate, type SimulatedWorkload } from "./simulated.fixture";
import { isLinearizable } from "./twin.fixture";
import { sampleOf } from "../../dev/sample.fixture";

/** Checks that every window of a linearizable history is linearizable. @returns the number of windows checked */
function cuts<Input, Output>(
  workload: SimulatedWorkload<Input, Output>,
  hints: SearchHints<Input, Output, string>,
): number {
  let looked = 0;
  const { model } = workload;
  for (let seed = 1; seed <= 15; seed++) {
    const shape = { clients: 2 + (seed % 4), operations: 24, openPpm: (seed % 2) * 40_000, flawPpm: 0 };
    const part = new Part(model, hints, simulate(workload, { seed, ...shape }));
    for (let first = 0; first < part.returned; first++) {
      if (!part.forgets(first)) continue;
      for (let last = first + 1; last < part.returned; last += 4) {
        const cut = new HistoryWindow(part as never, part.returnedAt[last], first);
        const kept = cut.kept as Operation<Input, Output>[];
        expect([seed, first, last, check(model, kept, BUDGET, hints).kind]).toEqual([
          seed,
          first,
          last,
          "linearizable",
        ]);
        const more = cut.withSources().part.operations as Operation<Input, Output>[];
        expect([seed, first, last, check(model, more, BUDGET, hints).kind]).toEqual([
          seed,
          first,
          last,
          "linearizable",
        ]);
        looked++;
      }
    }
  }
  return looked;
}

test("a slice of a linearizable history is linearizable", () => {
  expect(cuts(keyValueWorkload(1), keyValueHints)).toBeGreaterThan(125);
  expect(cuts(keyValueWorkload(1, { uniqueValues: true }), keyValueHints)).toBeGreaterThan(125);
  expect(cuts(registerWorkload(4), registerHints)).toBeGreaterThan(125);
});

test("a violation late in a long history is reported with a few of the original operations", () => {
  for (const seed of sampleOf([1, 2, 3], 3)) {
    const history = simulate(keyValueWorkload(1), { seed, clients: 4, operations: 4_000, openPpm: 0, flawPpm: 0 });
    const last = history.filter(({ input }) => input.op === "get").at(-1)!;
    const earlier = history.filter(({ input, returnedAt }) => input.op === "get" && returnedAt! < last.invokedAt - 200);
    last.output = earlier.at(-1)!.output;
    const verdict = check(keyValueWorkload(1).model, history, BUDGET, keyValueHints);
    if (verdict.kind !== "not") throw new Error(`it is ${verdict.kind}`);
    expect(verdict.smallest.length).toBeLessThan(9);
    expect(isLinearizable(keyValueWorkload(1).model, verdict.smallest)).toBe(false);
    expect(verdict.smallest.every((each) => history.includes(each))).toBe(true);
    expect(verdict.smallest).toContain(last);
    // The report includes the write that the get saw, and the write that overwrote it.
    const writes = verdict.smallest.filter(({ input }) => input.op !== "get");
    expect(writes.some(({ input }) => last.output!.includes(input.value))).toBe(true);
    expect(writes.length).toBeGreaterThan(1);
  }
});
