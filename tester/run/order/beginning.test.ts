import type { EventData } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { truncateStuckTrace } from "./beginning";

const STUCK: EventData = { kind: "unmet", demand: "agreement", servers: [0], expected: "", got: "" };

/** Returns the second at which the beginning ends, of a run of 60 s with these events at these seconds. */
function endOfBeginning(events: Record<number, EventData>, most = Infinity): number | undefined {
  const trace = new Trace();
  trace.record(0, runEvent({ servers: 3 }));
  for (let second = 0; second <= 60; second++)
    trace.record(second * 1_000_000, events[second] ?? { kind: "fire", server: 0, timer: second + 1 });
  const jsonl = truncateStuckTrace(trace, most);
  return jsonl === undefined ? undefined : Trace.parse(jsonl).events.at(-1)!.atUs / 1_000_000;
}

test("a beginning ends 10 s after the last progress or fault, or 3 s if only that fits", () => {
  const applied = { 2: { kind: "apply", server: 0, index: 1, command: "1" }, 60: STUCK } as const;
  expect(endOfBeginning(applied)).toBe(12);
  expect(endOfBeginning({ ...applied, 20: { kind: "pause", server: 1 } })).toBe(30);
  expect(endOfBeginning(applied, 800)).toBe(5);
  expect(endOfBeginning(applied, 100)).toBeUndefined();
});

test("a run that didn't end in a wait has no beginning", () => {
  const applied = { kind: "apply", server: 0, index: 1, command: "1" } as const;
  expect(endOfBeginning({ 2: applied })).toBeUndefined();
  expect(endOfBeginning({ 2: applied, 60: { ...STUCK, demand: "state-size" } })).toBeUndefined();
  const flood = { kind: "overrun", server: 0, budget: "calls", limit: 1, unit: "calls", hint: "" } as const;
  expect(endOfBeginning({ 2: applied, 60: flood })).toBeUndefined();
});
