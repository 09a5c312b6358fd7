import { apply, boot, violationIn, start, wordsOf, type TimedEventData } from "./made-trace.fixture";

const KILL: TimedEventData = { kind: "kill", server: 1, atMs: 1_000 };
const send = (atMs: number, server = 1): TimedEventData => ({
  kind: "send",
  server,
  to: 2,
  call: 1,
  method: "Raft.x",
  args: "1",
  atMs,
});
const save = (atMs: number): TimedEventData => ({ kind: "save", server: 1, state: "", sizeBytes: 0, atMs });

test.each<[string, TimedEventData]>([
  ["sent a message", send(2_001)],
  ["saved", save(2_001)],
  ["applied an entry", { ...apply(1, 1, "1"), atMs: 2_001 }],
])("reports a killed server that %s", (did, event) => {
  expect(wordsOf(violationIn([start(0, "1"), KILL, event]))).toEqual({
    law: "killed-is-silent",
    servers: [1],
    what: "S1 was killed, but it keeps running.",
    expected: "no calls, saves or applied entries more than 1,000 ms after kill()",
    got: `S1 ${did} 1001 ms after kill()`,
  });
  expect(violationIn([start(0, "1"), KILL, event])!.meanwhile).toBe(
    "This was owed from 1.000 s on, when S1 got kill().",
  );
});

test("allows activity within a second of the kill, idle timers, and activity on other servers", () => {
  const fire: TimedEventData = { kind: "fire", server: 1, timer: 1, atMs: 3_000 };
  expect(violationIn([KILL, send(1_500), save(2_000), fire, send(3_000, 0)])).toBeUndefined();
});

test("a killed server may be active again after a restart", () => {
  expect(
    violationIn([KILL, { kind: "crash", server: 1, incarnation: 1, kept: 0, cut: 0 }, boot(1), send(5_000)]),
  ).toBeUndefined();
});

test("another server's restart doesn't revive a killed server", () => {
  expect(violationIn([KILL, boot(0), send(5_000)])?.law).toBe("killed-is-silent");
});
