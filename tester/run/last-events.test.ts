import type { Violation } from "../laws/violation";
import type { EventData } from "../engine/trace/event";
import { EventDescriber } from "../engine/trace/event-describer";
import { Trace } from "../engine/trace/trace";
import { collectServerOutput } from "../report/terminal/server-logs";
import { formatLastPrints, describeLastEvents } from "./last-events";

function traceOf(events: readonly EventData[]): Trace {
  const trace = new Trace();
  for (const [i, event] of events.entries()) trace.record(i * 1_000_000, event);
  return trace;
}

const violation = (n: number, ...servers: number[]): Violation => ({
  law: "x",
  title: "",
  source: "",
  n,
  atUs: 0,
  servers,
  what: "",
  expected: "",
  got: "",
  often: "",
  frames: [],
});

const EVENTS: EventData[] = [
  { kind: "step", text: "agree on it" },
  { kind: "state", server: 0, term: 1, isLeader: true },
  { kind: "state", server: 1, term: 1, isLeader: false },
  { kind: "state", server: 2, term: 1, isLeader: false },
  { kind: "fire", server: 0, timer: 1 },
  { kind: "fault", verb: "cut", fault: 1, link: [0, 1], text: "cut S0 → S1" },
  { kind: "crash", server: 2, incarnation: 1, kept: 0, cut: 0 },
  { kind: "started", server: 0, index: 4, term: 1, isLeader: true },
  { kind: "started", server: 1, index: 4, term: 1, isLeader: false },
  { kind: "apply", server: 1, index: 4, command: `"${"y".repeat(100)}"` },
  { kind: "apply", server: 2, index: 4, command: '"z"' },
  { kind: "log", server: 1, level: "log", text: "printed" },
  { kind: "step", text: "after the violation" },
];

test("lists roles, faults, commands and the actions of the servers involved, up to the violation", () => {
  expect(describeLastEvents(traceOf(EVENTS), violation(11, 1), 3)).toEqual([
    "0.000 s  Test step: agree on it",
    "1.000 s  S0 leads term 1",
    "2.000 s  S1 is in term 1",
    "5.000 s  The link S0 → S1 is cut",
    "6.000 s  S2 crashes",
    "7.000 s  S0 accepts a command at index 4 in term 1",
    `9.000 s  S1 applies "${"y".repeat(40)}…" at index 4`,
  ]);
});

test("keeps only the last lines", () => {
  const steps = Array.from({ length: 100 }, (_, i): EventData => ({ kind: "step", text: `step ${i}` }));
  const lines = describeLastEvents(traceOf(steps), violation(99), 3);
  expect(lines).toHaveLength(12);
  expect(lines.at(-1)).toBe("99.000 s  Test step: step 99");
  expect(describeLastEvents(traceOf(steps), violation(1_000), 3)).toEqual(lines);
});

test("commands that a leader accepts at the same time share one line", () => {
  const trace = new Trace();
  for (const index of [4, 5, 6]) {
    trace.record(1_000_000, { kind: "start", server: 0, command: "1" });
    trace.record(1_000_000, { kind: "started", server: 0, index, term: 2, isLeader: true });
  }
  expect(describeLastEvents(trace, violation(5, 0), 3)).toEqual([
    "1.000 s  S0 accepts commands at indices 4 to 6 in term 2",
  ]);
});

test("entries applied at the same time share one line, and the service's snapshots are listed", () => {
  const trace = new Trace();
  for (const index of [1, 2, 3, 4]) trace.record(1_000_000, { kind: "apply", server: 0, index, command: "1" });
  trace.record(1_000_000, { kind: "apply", server: 1, index: 1, command: "1" });
  trace.record(2_000_000, { kind: "snapshot", server: 0, index: 4, snapshot: "" });
  expect(describeLastEvents(trace, violation(5, 0, 1), 3)).toEqual([
    "1.000 s  S0 applies indices 1 to 4",
    "1.000 s  S1 applies 1 at index 1",
    "2.000 s  S0 is given a snapshot up to index 4",
  ]);
});

test("keeps the last 40 lines of server output", () => {
  expect(formatLastPrints(traceOf(EVENTS).events, 3)).toEqual(["11.000 s  S1: printed"]);
  const lines = Array.from({ length: 50 }, (_, i): EventData => ({
    kind: "log",
    server: 0,
    level: "log",
    text: `${i}`,
  }));
  expect(formatLastPrints(traceOf(lines).events, 3)).toHaveLength(40);
});

test("lists restarts, mid-event crashes, snapshots and the requests of the clerks involved", () => {
  const events: EventData[] = [
    { kind: "boot", server: 0, incarnation: 1 },
    { kind: "crash", server: 0, incarnation: 1, kept: 2, cut: 3 },
    { kind: "boot", server: 0, incarnation: 2 },
    { kind: "applySnapshot", server: 0, index: 20, term: 1, snapshot: "" },
    { kind: "invoke", server: 3, operation: 1, op: "append", key: "k", value: "v" },
    { kind: "ok", server: 3, operation: 1 },
    { kind: "invoke", server: 4, operation: 2, op: "get", key: "k" },
    { kind: "invoke", server: 3, operation: 3, op: "get", key: "k" },
    { kind: "ok", server: 3, operation: 3, value: "v" },
  ];
  expect(describeLastEvents(traceOf(events), violation(8, 0, 3), 3)).toEqual([
    "1.000 s  S0 crashes mid-event",
    "2.000 s  S0 restarts",
    "3.000 s  S0 applies a snapshot up to index 20",
    '4.000 s  C0 calls append("k", "v")',
    "5.000 s  C0 returns",
    '7.000 s  C0 calls get("k")',
    '8.000 s  C0 returns "v"',
  ]);
});

test("a print loses its colors in a failure, in a passing run's output and in the log", () => {
  const trace = traceOf([{ kind: "log", server: 1, level: "log", text: "\x1b[33mI\x1b[0m lead" }]);
  const describer = new EventDescriber(trace.events, 3);
  const [event] = trace.events;
  const texts = [
    ...formatLastPrints(trace.events, 3),
    ...collectServerOutput(trace),
    describer.line(event),
    describer.label(event),
  ];
  expect(texts).toEqual(Array(4).fill(expect.stringMatching(/[:|] I lead$/)));
});
