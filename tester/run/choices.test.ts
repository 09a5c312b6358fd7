import type { EventData } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { printEdits } from "../engine/trace/edit";
import { findChoices } from "./choices";

function traceOf(events: readonly EventData[], stepUs = 1_000): Trace {
  const trace = new Trace();
  for (const [i, event] of events.entries()) trace.record(i * stepUs, event);
  return trace;
}

const send = (server: number, to: number, call: number): EventData => ({
  kind: "send",
  server,
  to,
  call,
  method: "Raft.x",
  args: "1",
});

const EVENTS: EventData[] = [
  { kind: "arm", server: 0, timer: 1, delayUs: 300_000 },
  { kind: "arm", server: 0, timer: 2, delayUs: 1_000 },
  { kind: "save", server: 0, state: "s", sizeBytes: 1 },
  send(0, 1, 1),
  send(0, 0, 2),
  send(0, 1, 3),
  { kind: "answer", server: 1, to: 0, call: 1, reply: "null" },
  { kind: "apply", server: 1, index: 1, command: "1" },
];

test("each message, effect and long timer is a numbered choice point", () => {
  const edits = findChoices(traceOf(EVENTS), 100, true).choices.map(({ n, edit }) => `${n} ${printEdits([edit])}`);
  expect(edits).toEqual([
    "0 e0.1",
    "2 x0.1",
    "3 x0.2",
    "3 l0-1.0",
    "3 h0-1.0",
    "3 d0-1.0",
    "4 x0.3",
    "5 x0.4",
    "5 l0-1.1",
    "5 h0-1.1",
    "5 d0-1.1",
    "6 x1.1",
    "6 l1-0.0",
    "6 h1-0.0",
    "7 x1.2",
  ]);
});

test("choices are limited to the first events, and include crashes only if they are enabled", () => {
  expect(findChoices(traceOf(EVENTS), 4, false).choices.map(({ edit }) => printEdits([edit]))).toEqual([
    "e0.1",
    "l0-1.0",
    "h0-1.0",
    "d0-1.0",
  ]);
});

test("runs have the same shape if each server sees the same event sequence, regardless of timing", () => {
  const shape = (events: readonly EventData[], stepUs?: number): string =>
    findChoices(traceOf(events, stepUs), 0, false).shape;
  const sends = [send(0, 1, 1), send(1, 0, 2), send(2, 1, 3)];
  const a: EventData = { kind: "deliver", server: 1, from: 0, call: 1, copy: 0 };
  const b: EventData = { kind: "deliver", server: 0, from: 1, call: 2, copy: 0 };
  const c: EventData = { kind: "deliver", server: 1, from: 2, call: 3, copy: 0 };
  expect(shape([...sends, b, a, c], 7)).toBe(shape([...sends, a, b, c]));
  expect(shape([...sends, c, a, b])).not.toBe(shape([...sends, a, b, c]));
  expect(shape([...sends, a, b])).not.toBe(shape([...sends, a, b, c]));
});
