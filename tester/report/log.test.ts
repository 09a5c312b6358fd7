import { runEvent } from "../engine/trace/run-event.fixture";
import type { EventData } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import { renderLog, type LogLayout } from "./log";
import { createTopicPainter } from "./terminal/paint";

function logOf(events: EventData[], layout?: LogLayout): string[] {
  const trace = new Trace();
  trace.record(0, runEvent({ seed: 7, servers: 2 }));
  for (const event of events) trace.record(1_500, event);
  return renderLog(trace.events, ["verdict"], layout).split("\n");
}

test("each server has a column, and cluster-wide events appear between dashes", () => {
  const lines = logOf([
    { kind: "boot", server: 0, incarnation: 1 },
    { kind: "send", server: 0, to: 1, call: 5, method: "Raft.requestVote", args: '{"term":1}' },
    { kind: "deliver", server: 1, from: 0, call: 5, copy: 0 },
    { kind: "lose", call: 5, part: "request", from: 0, to: 1, why: "cut" },
    { kind: "fault", verb: "disconnect", fault: 1, nodes: [1], text: "disconnect S1" },
    { kind: "state", server: 0, term: 2, isLeader: true },
  ]);
  const second = " ".repeat(36);
  expect(lines).toEqual([
    "verdict",
    "",
    `            S0${" ".repeat(34)}S1`,
    "   0.000 s  ---- lab 2a, x, seed 7, 2 servers ----",
    "   0.002 s  boots",
    '   0.002 s  -> S1 requestVote #5 {"term":1}',
    `   0.002 s  ${second}<- S0 requestVote #5`,
    "   0.002 s  x requestVote #5 to S1: cut",
    "   0.002 s  ---- disconnect S1 ----",
    "   0.002 s  term 2, LEADER",
    "",
  ]);
});

test("a long text is wrapped into its column, and cut after a few lines", () => {
  const lines = logOf([{ kind: "log", server: 1, level: "log", text: "y".repeat(500) }]).slice(4, -1);
  expect(lines).toHaveLength(4);
  for (const line of lines) expect(line.length).toBeLessThanOrEqual(12 + 36 + 34);
  expect(lines[3]).toMatch(/y…$/);
});

/** A run with a vote, a heartbeat, a clerk's operation and a timer. */
const MIXED: EventData[] = [
  { kind: "boot", server: 0, incarnation: 1 },
  { kind: "send", server: 0, to: 1, call: 1, method: "Raft.requestVote", args: "{}" },
  { kind: "send", server: 0, to: 1, call: 2, method: "Raft.appendEntries", args: "{}" },
  { kind: "answer", server: 1, to: 0, call: 1, reply: "{}" },
  { kind: "arm", server: 1, timer: 4, delayUs: 1_000 },
  { kind: "send", server: 2, to: 1, call: 3, method: "KVServer.get", args: "{}" },
  { kind: "answer", server: 1, to: 2, call: 3, reply: "{}" },
];

test("topic filters keep a reply with its call, and a clerk's call with its operation", () => {
  const texts = (layout: LogLayout) => logOf(MIXED, layout).map((line) => line.slice(12).trim());
  const votes = texts({ topics: new Set(["vote"]) });
  expect(votes.slice(4)).toEqual(["-> S1 requestVote #1 {}", "-> S0 reply #1 {}", ""]);
  expect(texts({ topics: new Set(["client"]) }).slice(4)).toEqual(["-> S1 get #3 {}", "-> C0 reply #3 {}", ""]);
  expect(texts({ topics: new Set(["log", "timer"]) }).slice(4)).toEqual([
    "-> S1 appendEntries #2 {}",
    "timer 4 set for 1.0 ms",
    "",
  ]);
});

test("a message wraps between words and fields", () => {
  const args = '{"term":1,"candidateId":0,"lastLogIndex":0}';
  const lines = logOf([{ kind: "send", server: 0, to: 1, call: 5, method: "Raft.requestVote", args }]);
  expect(lines.slice(4, -1).map((each) => each.slice(12))).toEqual([
    '-> S1 requestVote #5 {"term":1,',
    '  "candidateId":0,',
    '  "lastLogIndex":0}',
  ]);
});

test("columns share the terminal's width; where they would be too narrow, each line names its server", () => {
  const long: EventData = { kind: "log", server: 1, level: "log", text: "y".repeat(90) };
  const widest = (width: number) =>
    Math.max(...logOf([long], { width }).flatMap((line) => (line.includes("y") ? [line.length] : [])));
  expect(widest(80)).toBe(12 + 34 + 32);
  expect(widest(40)).toBe(40);
  expect(logOf([long], { width: 40 })[3]).toBe(`   0.002 s  S1   | ${"y".repeat(21)}`);
});

test("color codes wrap only the text and don't change it", () => {
  const plain = logOf(MIXED);
  const coloured = logOf(MIXED, { paint: createTopicPainter(true) });
  expect(coloured[5]).toBe(`   0.002 s  \x1b[36m-> S1 requestVote #1 {}\x1b[39m`);
  expect(coloured.map((line) => line.replace(/\x1b\[\d+m/g, ""))).toEqual(plain);
  expect(logOf(MIXED, { paint: createTopicPainter(false) })).toEqual(plain);
});
