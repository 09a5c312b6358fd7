/** Tests the law that a healthy leader doesn't refuse, and each excuse that it allows. */
import { leadersDontRefuse } from "../../labs/shared/versioned/refusals";
import type { TimedEventData } from "../../tester/laws/made-trace.fixture";
import { C0, G1, G2, Script } from "./script.fixture";

const METHOD = "ShardServer.put";
const law = leadersDontRefuse(METHOD);

const ASKED_AT_MS = 10_000;

const leads = (atMs: number, isLeader = true): TimedEventData => ({
  kind: "state",
  server: G1,
  term: 2,
  isLeader,
  atMs,
});
const applies = (atMs: number): TimedEventData => ({ kind: "apply", server: G1, index: 1, command: "0", atMs });
const loses = (atMs: number): TimedEventData => ({
  kind: "lose",
  call: 9,
  part: "request",
  from: G1,
  to: G2,
  why: "cut",
  atMs,
});
const slowHeartbeat: TimedEventData[] = [
  { kind: "send", server: G1, to: G2, call: 9, method: "Raft.appendEntries", args: "{}", atMs: 9_900 },
  { kind: "deliver", server: G2, from: G1, call: 9, copy: 0, atMs: 9_960 },
];

/** G1 becomes leader at 5 s, gets a request at 10 s, and answers it after `waitMs`. */
function refusal(waitMs: number, others: TimedEventData[], status = "ErrWrongLeader"): Script {
  const events: TimedEventData[] = [
    leads(5_000),
    { kind: "send", server: C0, to: G1, call: 0, method: METHOD, args: "{}", atMs: ASKED_AT_MS - 1 },
    { kind: "deliver", server: G1, from: C0, call: 0, copy: 0, atMs: ASKED_AT_MS },
    ...others.filter(({ kind }) => kind !== "state"),
    { kind: "answer", server: G1, to: C0, call: 0, reply: JSON.stringify({ status }), atMs: ASKED_AT_MS + waitMs },
    // A change of state is the last effect of its turn.
    ...others.filter(({ kind }) => kind === "state"),
  ];
  return new Script().add(...events.sort((a, b) => a.atMs! - b.atMs!));
}

test.each<[string, number, TimedEventData[]]>([
  ["at once", 0, []],
  ["after a timeout, although it has committed in its term", 900, [applies(6_000)]],
  ["long after it has applied the entry", 900, [applies(10_003)]],
  ["long after a loss", 3, [loses(8_000)]],
])("a leader must not refuse %s", (_, waitMs, others) => {
  expect(refusal(waitMs, others).wordsOf(law)).toMatch(/^S1 returned ErrWrongLeader for .* still led term 2/);
});

test.each<[string, number, TimedEventData[]]>([
  ["it steps down in the same turn", 3, [leads(10_003, false)]],
  ["it was deposed and elected again", 900, [applies(6_000), leads(10_100, false), leads(10_500)]],
  ["it was killed", 3, [{ kind: "kill", server: G1, atMs: 10_002 }]],
  ["it may still be repairing its followers", 900, []],
  ["it has only just committed", 900, [applies(10_890)]],
  ["its messages are lost", 900, [applies(6_000), loses(10_001)]],
  ["its links are slow", 100, [applies(6_000), ...slowHeartbeat]],
  ["its service lags", 900, [applies(6_000), { kind: "step", text: "", slows: G1, atMs: 8_900 }]],
  ["a follower is paused", 900, [applies(6_000), { kind: "pause", server: G2, atMs: 9_999 }]],
])("a leader may refuse if %s", (_, waitMs, others) => {
  expect(refusal(waitMs, others).wordsOf(law)).toBeUndefined();
});

const served: TimedEventData[] = [
  { kind: "send", server: C0, to: G1, call: 1, method: METHOD, args: "{}", atMs: 9_500 },
  { kind: "deliver", server: G1, from: C0, call: 1, copy: 0, atMs: 9_501 },
  applies(9_505),
  { kind: "answer", server: G1, to: C0, call: 1, reply: '{"status":"OK"}', atMs: 9_505 },
];
const fires = (atMs: number): TimedEventData => ({ kind: "fire", server: G1, timer: 1, atMs });

test.each<[string, number, number, TimedEventData[], boolean]>([
  ["at once", 900, 0, [], true],
  ["at once", 1_100, 0, [], false],
  ["at once, after a result", 900, 0, served, false],
  ["at once, after a result from its table", 900, 0, served.filter(({ kind }) => kind !== "apply"), true],
  ["when it polls, after a result", 900, 3, [...served, fires(10_003)], true],
  ["when it polls", 900, 3, [fires(10_003)], true],
  ["when it polls and applies", 900, 3, [fires(10_003), applies(10_003)], true],
  ["when a poll is overdue", 900, 3, [applies(10_003), fires(10_004)], true],
  ["well before it polls", 900, 3, [applies(10_003), fires(10_005)], false],
  ["when it polls", 1_100, 3, [fires(10_003)], false],
  ["as it commits", 5, 3, [applies(10_003)], true],
  ["as it commits", 40, 3, [applies(10_003)], false],
])("a leader that refuses %s, %i ms into its term, may be late to notice", (_, ageMs, waitMs, others, isExcused) => {
  const script = refusal(waitMs, [leads(6_000, false), leads(ASKED_AT_MS - ageMs), ...others]);
  expect(script.wordsOf(law) === undefined).toBe(isExcused);
});

test("another error is no refusal", () => expect(refusal(0, [], "ErrWrongGroup").wordsOf(law)).toBeUndefined());

test.each<[string, number, TimedEventData[], string | undefined]>([
  ["7 s ago", 3_000, [leads(2_000)], "never answered"],
  ["just before its election", 3_000, [leads(3_002)], "never answered"],
  ["only 2 s ago", 8_000, [leads(2_000)], undefined],
  ["in an earlier reign", 3_000, [leads(2_000), leads(3_100, false), leads(4_000)], undefined],
  ["before a restart", 3_000, [{ kind: "boot", server: G1, incarnation: 2, atMs: 3_100 }, leads(4_000)], undefined],
  ["amid losses", 3_000, [leads(2_000), loses(3_500)], undefined],
])("a leader answers a new request, but not one that arrived %s", (_, atMs, others, words) => {
  const request = (call: number, arrivesAtMs: number): TimedEventData[] => [
    { kind: "send", server: C0, to: G1, call, method: METHOD, args: "{}", atMs: arrivesAtMs - 1 },
    { kind: "deliver", server: G1, from: C0, call, copy: 0, atMs: arrivesAtMs },
  ];
  const answer: TimedEventData = { kind: "answer", server: G1, to: C0, call: 1, reply: "{}", atMs: ASKED_AT_MS + 3 };
  const events = [...request(0, atMs), ...request(1, ASKED_AT_MS), answer, ...others];
  const script = new Script().add(...events.sort((a, b) => a.atMs! - b.atMs!));
  expect(script.wordsOf(leadersDontRefuse(METHOD, { mustAnswer: true }))).toEqual(
    words && expect.stringContaining(words),
  );
  expect(script.wordsOf(law)).toBeUndefined();
});

test("a lab may exempt programs with their own messages", () => {
  expect(refusal(0, []).findViolation(law, "own")).toBeDefined();
  expect(refusal(0, []).findViolation(leadersDontRefuse(METHOD, { needsFormats: true }), "own")).toBeUndefined();
});
