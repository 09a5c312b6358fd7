/**
 * Compares the version law, which needs no search, with the kit's linearizability search on a plain model of the store.
 */
import * as fc from "fast-check";
import { versionsAreLinearizable } from "../../labs/shared/versioned/laws";
import type { Json } from "../../tester/api";
import type { EventOf, EventData } from "../../tester/engine/trace/event";
import { runEvent } from "../../tester/engine/trace/run-event.fixture";
import { Trace } from "../../tester/engine/trace/trace";
import { judge, type Law } from "../../tester/laws/law";
import { linearizableAs, type ServiceModel } from "../../tester/laws/service-model";
import { draw } from "../../tester/dev/draw.fixture";

type Cell = { value: string; version: number };

const model: ServiceModel<Cell> = {
  initial: { value: "", version: 0 },
  step(cell, op, [, value, version]) {
    if (op === "get")
      return { state: cell, result: cell.version === 0 ? { status: "ErrNoKey" } : { status: "OK", ...cell } };
    if (version === cell.version) return { state: { value: value as string, version: version + 1 }, result: "OK" };
    return { state: cell, result: cell.version === 0 ? "ErrNoKey" : "ErrVersion" };
  },
  isUncertain: (result) => result === "ErrMaybe",
};

/** One step for one of three clerks: it invokes an operation, the store executes it, or it returns. */
const step = fc.record({ clerk: fc.nat(2), isPut: fc.boolean(), age: fc.nat(1), fault: fc.nat(11) });
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

/** Simulates a store that sometimes answers from stale state, loses a write, hides one, or reports ErrMaybe. */
function historyOf(steps: readonly Step[]): EventData[] {
  const events: EventData[] = [];
  const states = [model.initial];
  const open = new Map<number, { operation: number; op: string; args: Json[]; result?: Json }>();
  let seen = 0;
  for (const [i, { clerk, isPut, age, fault }] of steps.entries()) {
    const server = 3 + clerk;
    const own = open.get(clerk);
    if (own === undefined) {
      const begun = {
        operation: i + 1,
        op: isPut ? "put" : "get",
        args: isPut ? ["k", `v${i}`, Math.max(0, seen - age)] : ["k"],
      };
      open.set(clerk, begun);
      events.push({ kind: "invoke", server, ...begun, key: "", args: JSON.stringify(begun.args) });
    } else if (own.result === undefined) {
      const { state, result } = model.step(states.at(fault === 0 ? -2 : -1) ?? states[0], own.op, own.args);
      if (result === "OK" && fault !== 1) states.push(state);
      own.result = own.op === "put" && fault > 8 ? "ErrMaybe" : result === "OK" && fault === 2 ? "ErrVersion" : result!;
    } else {
      seen = Math.max(seen, (own.result as Partial<Cell>).version ?? 0);
      events.push({ kind: "ok", server, operation: own.operation, reply: JSON.stringify(own.result) });
      open.delete(clerk);
    }
  }
  return [...events, { kind: "end" }];
}

function breaks(law: Law, history: readonly EventData[]): boolean {
  const trace = new Trace();
  const judged = judge([law], trace.record(0, runEvent({ role: "store" })) as EventOf<"run">);
  return history.some((event) => judged(trace.record(0, event)) !== undefined);
}

test("the version-based linearizability check agrees with the general search", () => {
  const online = versionsAreLinearizable();
  const twin = linearizableAs(model);
  const histories = draw(fc.array(step, { minLength: 30, maxLength: 60 }), { numRuns: 1_500, seed: 1 }).map(historyOf);
  const verdicts = histories.map((history) => ({ history, isWrong: breaks(twin, history) }));
  expect(verdicts.find(({ history, isWrong }) => breaks(online, history) !== isWrong)).toBeUndefined();
  const wrong = verdicts.filter(({ isWrong }) => isWrong).length;
  expect(wrong).toBeGreaterThan(200);
  expect(wrong).toBeLessThan(1_300);
});

test("it accepts every linearizable history whose puts guess their versions, as those of a walk do", () => {
  const guess = fc.tuple(step, fc.integer({ min: -3, max: 1 })).map(([each, age]) => ({ ...each, age }));
  const histories = draw(fc.array(guess, { minLength: 60, maxLength: 90 }), { numRuns: 500, seed: 1 }).map((steps) =>
    historyOf(steps.filter(({ fault }) => fault > 2)),
  );
  expect(histories.find((history) => breaks(versionsAreLinearizable(), history))).toBeUndefined();
});
