import type { EventData } from "./event";
import { discardTrace, withoutIdleTurns, withoutTimers } from "./timers";
import { Trace } from "./trace";

const fire = (server: number): EventData => ({ kind: "fire", server, timer: 1 });
const arm = (server: number): EventData => ({ kind: "arm", server, timer: 2, delayUs: 1_000 });
const state = (server: number): EventData => ({ kind: "state", server, term: 1, isLeader: false });

function traceOf(...events: EventData[]): Trace {
  const trace = new Trace();
  for (const event of events) trace.record(0, event);
  return trace;
}

const numbers = (events: readonly { n: number }[]) => events.map(({ n }) => n);

test("the events without timers follow a trace as it grows", () => {
  const trace = traceOf(fire(0), state(0), arm(0), { kind: "disarm", server: 0, timer: 2 });
  expect(numbers(withoutTimers(trace.events))).toEqual([1]);
  trace.record(0, { kind: "end" });
  expect(numbers(withoutTimers(trace.events))).toEqual([1, 4]);
  discardTrace(trace.events);
  expect([trace.events, withoutTimers(trace.events)]).toEqual([[], []]);
});

test("a timer's turn is dropped only if its server does nothing else before its next timer", () => {
  const { events } = traceOf(fire(0), arm(0), fire(1), fire(0), state(0), fire(1), arm(1));
  expect(numbers(withoutIdleTurns(events))).toEqual([3, 4, 5]);
});
