import type { Violation } from "../laws/violation";
import type { Happening } from "../engine/trace/event";
import { runEvent } from "../engine/trace/run-event.fixture";
import { Trace } from "../engine/trace/trace";
import { readBesideTheLog, readTwice } from "./clerk-reads";

const violation = { law: "linearizable", servers: [] as number[] } as unknown as Violation;

/** Clerk C0 appends "(a)", which is in the log at these indices, and then reads these values. */
function traceOf(indices: number[], reads: string[]): Trace {
  const trace = new Trace();
  const entries = indices.map((index): Happening => ({ kind: "apply", server: 0, index, command: '["k","(a)"]' }));
  const gets = reads.flatMap((value, i): Happening[] => [
    { kind: "invoke", server: 3, operation: 2 + i, op: "get", key: "k" },
    { kind: "ok", server: 3, operation: 2 + i, value },
  ]);
  const append: Happening = { kind: "invoke", server: 3, operation: 1, op: "append", key: "k", value: "(a)" };
  for (const each of [runEvent({ servers: 3 }), append, ...entries, ...gets]) trace.record(0, each);
  return trace;
}

test("an append that is read twice was executed twice, or by some servers alone", () => {
  expect(readTwice(traceOf([1], ["(a)"]).events, 3, violation)).toBeUndefined();
  expect(readTwice(traceOf([1, 2], ["(a)(a)"]).events, 3, violation)).toMatchObject({ isOnceElsewhere: false });
  expect(readTwice(traceOf([1, 2], ["(a)", "(a)(a)"]).events, 3, violation)).toMatchObject({ isOnceElsewhere: true });
});

test("an append that stands within another one isn't read twice", () => {
  const trace = traceOf([1], ["(a)(a)!"]);
  const longer: Happening = { kind: "invoke", server: 4, operation: 9, op: "append", key: "k", value: "(a)!" };
  trace.record(0, longer);
  expect(readTwice(trace.events, 3, violation)).toBeUndefined();
});

test("a get that nobody has executed", () => {
  expect(readBesideTheLog(traceOf([1], ["(a)"]).events, 3, violation)).toMatchObject({ servers: [3] });
  expect(readBesideTheLog(traceOf([1], []).events, 3, violation)).toBeUndefined();
});
