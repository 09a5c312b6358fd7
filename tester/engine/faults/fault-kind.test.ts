import { FAULT_VERBS, type FaultVerb, type EventData, type TraceEvent } from "../trace/event";
import { faultsIn } from "./fault-counts.fixture";
import { FAULT_KINDS } from "./fault-kind";

/** Counts the faults in these events, which are 1 ms apart unless `afterUs` is given. */
function count(...given: (EventData & { afterUs?: number })[]): object {
  let atUs = 0;
  const events = given.map(({ afterUs = 1_000, ...event }, n): TraceEvent => {
    atUs += afterUs;
    return { ...event, n, atUs };
  });
  return Object.fromEntries(faultsIn(events));
}

const send: EventData = { kind: "send", server: 0, to: 1, call: 7, method: "m", args: "[]" };
const deliver = { kind: "deliver", server: 1, from: 0, call: 7, copy: 0 } as const;
const held: EventData = { kind: "held", call: 7, part: "request", from: 0, to: 1 };

test("a quiet run has no faults", () => {
  expect(count({ kind: "boot", server: 0, incarnation: 1 }, send, deliver, { kind: "end" })).toEqual({});
});

test("each kind of fault is recognized from its event", () => {
  const fault = (verb: FaultVerb): EventData => ({ kind: "fault", verb, fault: 1, text: "" }) as EventData;
  const counted = count(
    ...FAULT_VERBS.map(fault),
    held,
    { kind: "lose", call: 1, part: "reply", from: 0, to: 1, why: "lost" },
    { kind: "lose", call: 2, part: "reply", from: 0, to: 1, why: "down" },
    { ...deliver, copy: 1 },
    send,
    { kind: "pause", server: 0 },
    { kind: "kill", server: 0 },
    { kind: "crash", server: 0, incarnation: 1, kept: 0, cut: 0 },
    { kind: "boot", server: 0, incarnation: 2 },
    { kind: "crash", server: 0, incarnation: 2, kept: 1, cut: 0 },
    { kind: "applySnapshot", server: 0, index: 1, term: 1, snapshot: "" },
    { ...send, call: 8 },
    { ...deliver, call: 8, afterUs: 2_001 },
  );
  expect(counted).toEqual(Object.fromEntries(FAULT_KINDS.map((kind) => [kind, 1])));
});

test("a message that was held or queued for a paused server doesn't count as delayed", () => {
  expect(count(send, held, { ...deliver, afterUs: 9_000 })).toEqual({ hold: 1 });
  expect(count(send, { kind: "resume", server: 1, afterUs: 9_000 }, deliver)).toEqual({});
  expect(count({ kind: "resume", server: 1 }, send, { ...deliver, afterUs: 9_000 })).toEqual({ delay: 1 });
});
