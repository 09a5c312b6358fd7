/** Helpers for tests that build a trace event by event and check it against the laws. */
import { runEvent } from "../engine/trace/run-event.fixture";
import type { EventOf, EventData, Role } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { answeredByTheService } from "./answered-by-the-service";
import { committedByAMajority } from "./committed-by-a-majority";
import { judge, type Law } from "./law";
import { laws as allLaws } from "./laws";
import type { LawResult } from "./violation";

/** An event of a test's trace. By default it happens 100 ms after the previous one. */
export type TimedEventData = EventData & { atMs?: number };

/** The laws that need a trace's messages, which most test traces leave out. */
const MESSAGE_LAWS: readonly Law[] = [committedByAMajority, answeredByTheService];

/** Returns the first violation in a trace of three booted servers. By default it skips the laws that need messages. */
export function violationIn(
  events: readonly TimedEventData[],
  laws: readonly Law[] = allLaws.filter((law) => !MESSAGE_LAWS.includes(law)),
  role: Role = "raft",
): LawResult | undefined {
  const trace = new Trace();
  const judged = judge(laws, trace.record(0, runEvent({ role })) as EventOf<"run">);
  const boots = [0, 1, 2].map((server): TimedEventData => ({ kind: "boot", server, incarnation: 1, atMs: 0 }));
  let nowMs = 0;
  for (const { atMs = nowMs + 100, ...event } of [...boots, ...events]) {
    nowMs = atMs;
    const violation = judged(trace.record(atMs * 1_000, event));
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/** Returns the fields of a violation that its law fills in. */
export function wordsOf(violation: LawResult | undefined): object | undefined {
  if (violation === undefined) return undefined;
  const { law, servers, what, expected, got } = violation;
  return { law, servers, what, expected, got };
}

export const state = (server: number, term: number, isLeader: boolean): TimedEventData => ({
  kind: "state",
  server,
  term,
  isLeader,
});
export const start = (server: number, command: string): TimedEventData => ({ kind: "start", server, command });
export const started = (server: number, index: number, term: number, isLeader = true): TimedEventData => ({
  kind: "started",
  server,
  index,
  term,
  isLeader,
});
export const apply = (server: number, index: number, command: string): TimedEventData => ({
  kind: "apply",
  server,
  index,
  command,
});
/** The service passes a snapshot to Raft. `applySnapshot` is the opposite direction. */
export const snapshot = (server: number, index: number, text = `state at ${index}`): TimedEventData => ({
  kind: "snapshot",
  server,
  index,
  snapshot: text,
});
export const applySnapshot = (server: number, index: number, text = `state at ${index}`): TimedEventData => ({
  kind: "applySnapshot",
  server,
  index,
  term: 1,
  snapshot: text,
});
export const save = (server: number, text?: string): TimedEventData => ({
  kind: "save",
  server,
  state: "",
  sizeBytes: 0,
  snapshot: text,
  snapshotBytes: text?.length,
});
export const crash = (server: number): TimedEventData => ({ kind: "crash", server, incarnation: 1, kept: 0, cut: 0 });
export const boot = (server: number, incarnation = 2): TimedEventData => ({ kind: "boot", server, incarnation });
let calls = 0;

/** Returns the events of a call from `from` to `to`, with its reply. */
export function heard(from: number, to: number): TimedEventData[] {
  const call = ++calls;
  return [
    { kind: "send", server: from, to, call, method: "Raft.x", args: "null" },
    { kind: "deliver", server: to, from, call, copy: 0 },
    { kind: "answer", server: to, to: from, call, reply: "null" },
    { kind: "return", server: from, from: to, call },
  ];
}

/** Returns the events of a call that is delivered, but gets no reply. */
export function tell(from: number, to: number): TimedEventData[] {
  return heard(from, to).slice(0, 2);
}

export const fire = (server: number): TimedEventData => ({ kind: "fire", server, timer: 1 });
export const stall = (server: number): TimedEventData => ({
  kind: "stall",
  server,
  stall: 1,
  place: "raft.go:1",
  did: [],
  next: "",
});
export const invoke = (clerk: number, op: string, key: string, value?: string, operation = 1): TimedEventData => ({
  kind: "invoke",
  server: clerk,
  operation,
  op,
  key,
  value,
});
export const ok = (clerk: number, value?: string, operation = 1): TimedEventData => ({
  kind: "ok",
  server: clerk,
  operation,
  value,
});
export const END: TimedEventData = { kind: "end" };

/** A crash in the middle of a turn, which hides the state in which the turn ended. */
export const crashMidTurn = (server: number): TimedEventData => ({
  kind: "crash",
  server,
  incarnation: 1,
  kept: 1,
  cut: 1,
});

/** Returns the first violation of a law in a cluster of five, where a majority is three. */
export function violationAmongFive(
  law: Law,
  events: readonly TimedEventData[],
  role: Role = "raft",
): LawResult | undefined {
  return firstViolation(judge([law], { n: 0, atUs: 0, ...runEvent({ servers: 5, role }) }), events);
}

export function firstViolation(
  judged: ReturnType<typeof judge>,
  events: readonly TimedEventData[],
): LawResult | undefined {
  return events.map((event, i) => judged({ n: i + 1, atUs: i, ...event })).find((each) => each !== undefined);
}
