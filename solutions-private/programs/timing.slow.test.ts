/** Tests the verdicts, the diagnosis and the advice on election timers, in programs that set timers and that poll. */
import { findScenario } from "../../tester/course/registry";
import { parseToken } from "../../tester/course/token";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { countMisses } from "../../tester/engine/trace/failover-sample";
import type { Inspected } from "../../tester/engine/trace/inspected";
import { withRunReport } from "../../tester/explain/explain";
import { diagnose } from "../../tester/explain/explainers";
import { findCode } from "../../tester/explain/locate/find-code";
import { marginLines } from "../../tester/report/terminal/timer-advice";
import type { RunOutcome } from "../../tester/run/outcome";
import { runOnce, type Run } from "../../tester/run/run-once";
import { REFERENCE } from "./bank";
import { buildProgram } from "./build";
import type { Change } from "./change";

const DRAW = "ELECTION_TIMEOUT_MIN_MS + Math.random() * spread";
const timeouts = (from: number, to: number): Change[] => [
  { find: DRAW, replace: `${from} + Math.random() * ${to - from}` },
];
const heartbeats = (ms: number): Change => ({ find: "HEARTBEAT_MS = 100", replace: `HEARTBEAT_MS = ${ms}` });

/** Checks the election's deadline every 10 ms, instead of setting a timer for it. */
const POLLS: Change[] = [
  { find: "export class Raft {", replace: "export class Raft {\n  private poller = new Poller();" },
  { find: "this.electionTimer = setTimeout(", replace: "this.poller.set(" },
  {
    find: "const HEARTBEAT_MS",
    replace: `class Poller {
  private due?: { atMs: number; act: () => void } | undefined;
  constructor() {
    setInterval(() => Date.now() >= (this.due?.atMs ?? Infinity) && this.due!.act(), 10);
  }
  set(act: () => void, ms: number): void {
    this.due = { atMs: Date.now() + ms, act };
  }
  clear(): void {
    this.due = undefined;
  }
}
const HEARTBEAT_MS`,
  },
  { find: `this.role = "leader";`, replace: `this.role = "leader";\n    this.poller.clear();` },
];

async function play(changes: Change[], token: string): Promise<Run> {
  const { lab, scenario, seed } = parseToken(token)!;
  const program = await buildProgram({ ...REFERENCE, name: JSON.stringify(changes), changes }, "raft");
  return runOnce(new LoadedProgram(program), findScenario(lab, scenario)!, seed, "", { isShared: true });
}

async function firstBroken(changes: Change[], token: string) {
  const { trace, outcome } = await play(changes, token);
  return diagnose(trace.events, outcome.violation!).broken.at(0);
}

/** Returns the code that the report on a failed first election shows. */
async function codeShownFor(changes: Change[]) {
  const code = await buildProgram({ ...REFERENCE, name: JSON.stringify(changes), changes }, "raft");
  const states: Inspected[] = [];
  const scenario = findScenario("2a", "initial-election")!;
  const { outcome, trace } = await runOnce(new LoadedProgram(code), scenario, 1, "", { states });
  return findCode(
    withRunReport({ shown: outcome, trace: trace.jsonlWithin(Infinity), events: trace.events, states, code }),
  );
}

async function marginsOf(changes: Change[]): Promise<string[]> {
  const runs = [await play(changes, "2a/failovers/1"), await play(changes, "2a/failovers-on-slow-links/1")];
  expect(runs.map(({ outcome }) => outcome.verdict)).toEqual(["pass", "pass"]);
  return marginLines(
    runs.map(({ outcome }) => ({ verdict: "pass", runs: [outcome] })),
    Infinity,
  );
}

/** The first election is in time, and the next isn't. */
const WAITS_LONG: Change = { find: DRAW, replace: "(this.currentTerm === 0 ? 3500 : 5500) + Math.random() * 300" };

/** A candidate waits a second for its votes, and only then begins its next timeout. */
const WAITS_FOR_VOTES: Change = {
  find: DRAW,
  replace: `(this.role === "candidate" ? 1000 : 0) + 500 + Math.random() * 10`,
};

/** Each server keeps the timeout that this expression gives it. */
const keeps = (timeout: string): Change[] => [
  { find: "export class Raft {", replace: "export class Raft {\n  private timeoutMs?: number;" },
  { find: DRAW, replace: `(this.timeoutMs ??= ${timeout})` },
];
const IMPORTS_RANDOM_INT: Change = {
  find: "const HEARTBEAT_MS",
  replace: 'import { randomInt } from "node:crypto";\nconst HEARTBEAT_MS',
};

const IN_STEP = "2a/servers-in-step/1";
const SLOW = "2a/failovers-on-slow-links/1";
const DIFFER = "timeouts-differ";
const SHORT = "timeouts-outlast-heartbeats";
const LONG = "timeouts-fit-the-limit";

test.each([
  ["a narrow range", timeouts(300, 310), SLOW, DIFFER, /^The votes split \d+ times.*of 300 to 310 ms/, true],
  ["a narrow range, polled", [...timeouts(300, 305), ...POLLS], SLOW, DIFFER, /^The votes split/, false],
  ["one timeout", timeouts(400, 400), IN_STEP, DIFFER, /same every time.*of 400 ms/, true],
  ["one draw from crypto", [IMPORTS_RANDOM_INT, ...keeps("randomInt(300, 600)")], IN_STEP, DIFFER, /same every/, true],
  ["a wait for votes", [WAITS_FOR_VOTES], SLOW, DIFFER, /^The votes split.* again after 150\d to 15\d\d ms/, true],
  ["long timeouts", timeouts(3000, 3300), "2a/failovers/1", LONG, /too long\. After one split vote/, true],
  ["short timeouts", timeouts(50, 90), "2a/initial-election/1", SHORT, /a heartbeat every 100 ms$/, true],
  ["short timeouts, polled", [...timeouts(40, 80), ...POLLS], "2a/initial-election/1", SHORT, /^The timeout is/, false],
  [
    "rare heartbeats",
    [heartbeats(500)],
    "2a/heartbeats/1",
    SHORT,
    /^The heartbeats are too rare.*every 500 ms$/,
    false,
  ],
  ["timeouts in seconds", timeouts(0.3, 0.6), IN_STEP, SHORT, /^The timeout is far too short/, true],
  ["a timeout beyond the limit", [WAITS_LONG], "2a/re-election/1", LONG, /Nobody ran/, false],
  ["long timeouts, polled", [WAITS_LONG, ...POLLS], "2a/re-election/1", LONG, /too long/, false],
  ["timeouts below a round trip", [...timeouts(30, 55), heartbeats(10)], SLOW, SHORT, /a round trip of/, true],
])("the diagnosis names the mistake of %s", async (_, changes, token, rule, what, hasPlace) => {
  const broken = await firstBroken(changes, token);
  expect(broken).toMatchObject({ rule, what: expect.stringMatching(what) });
  expect(broken!.subcase).toBe(hasPlace ? undefined : "unplaced-timer");
});

const IGNORES_HEARTBEATS = { find: "this.resetElectionTimer();\n    return true;", replace: "return true;" };

test.each([
  ["sets a timer", [IGNORES_HEARTBEATS]],
  ["polls", [IGNORES_HEARTBEATS, ...POLLS]],
])("a follower that ignores heartbeats and %s isn't told that its timeout is short", async (_, changes) => {
  expect((await firstBroken(changes, "2a/initial-election/1"))?.rule).not.toBe(SHORT);
});

/** A candidate starts its next timeout only when all its calls have returned. */
const AWAITS_ALL_VOTES: Change[] = [
  { find: "this.resetElectionTimer();\n    const votes", replace: "const votes" },
  {
    find: "for (const peer of this.others()) void this.askForVote(peer, args, votes);",
    replace: `void Promise.all(this.others().map((peer) => this.askForVote(peer, args, votes))).then(
      () => this.role === "leader" || this.resetElectionTimer(),
    );`,
  },
];

test("a candidate that waits for an absent voter isn't told that its timeout is long", async () => {
  const { trace, outcome } = await play(AWAITS_ALL_VOTES, SLOW);
  expect(outcome.failovers!.timers!.longestMs).toBeLessThan(1_000);
  expect(diagnose(trace.events, outcome.violation!).broken.map(({ rule }) => rule)).not.toContain(LONG);
});

test("a follower that polls, and runs early once, gets both possible reasons", async () => {
  const { trace, outcome } = await play([...timeouts(70, 380), ...POLLS], "2a/initial-election/1");
  const { broken, facts } = diagnose(trace.events, outcome.violation!);
  expect(broken).toEqual([]);
  expect(facts![1].text).toMatch(/^Heartbeats come every 100 ms, so either/);
});

test("a failure ends at the third miss, after more than the usual sample", async () => {
  const { failovers } = (await play(timeouts(3000, 3300), "2a/failovers/1")).outcome;
  expect(countMisses(failovers!)).toBe(3);
  expect(failovers!.timesMs.length).toBeGreaterThan(100);
  expect(failovers!.timesMs.at(-1)).toBe(5_000);
});

test("long timeouts fail in a program that polls, and its curve has only fair draws", async () => {
  const changes = [...timeouts(3000, 3100), ...POLLS, { find: "act(), 10)", replace: "act(), 2)" }];
  const { failovers, violation } = (await play(changes, "2a/failovers/1")).outcome;
  expect(JSON.stringify(violation)).toMatch(/3 of \d+ took longer, and the last \d+ had similar timeouts/);
  expect(countMisses(failovers!)).toBeLessThan(3);
});

test("a candidate that tries again soon gets no advice about lost heartbeats", async () => {
  const draw = `(this.role === "candidate" ? 150 : 300) + Math.random() * 300`;
  const { outcome } = await play([{ find: DRAW, replace: draw }], SLOW);
  expect(outcome.failovers!.timers!.shortestMs).toBeLessThan(200);
  expect(marginLines([{ verdict: "pass", runs: [outcome] }], Infinity)).toHaveLength(1);
});

test("votes that split although the timeouts vary widely get no advice to vary them", async () => {
  const { outcome } = await play([], "2a/failovers/1");
  const run = { ...outcome, failovers: { ...outcome.failovers!, splitVotes: 50 } };
  expect(marginLines([{ verdict: "pass", runs: [run] }], Infinity)).toHaveLength(1);
});

test("rare heartbeats get the advice to send more, not to wait longer", async () => {
  const margins = await marginsOf([...timeouts(1500, 2500), heartbeats(1200)]);
  expect(margins[2]).toMatch(/: send a heartbeat about every 100 ms\.$/);
});

test("an interval that is running isn't said to have set no timer", async () => {
  const shown = await codeShownFor([
    { find: "this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);", replace: "" },
    {
      find: "clearTimeout(this.electionTimer);\n    this.heartbeat();",
      replace: `clearTimeout(this.electionTimer);
    this.heartbeat();
    this.heartbeatTimer = setInterval(() => this.heartbeat(), 400);`,
    },
    // Only the timeouts after the first second are shorter than the interval.
    { find: DRAW, replace: "(Date.now() - BOOT_MS < 1000 ? 450 : 310) + Math.random() * 80" },
    { find: "const HEARTBEAT_MS", replace: "const BOOT_MS = Date.now();\nconst HEARTBEAT_MS" },
  ]);
  expect(JSON.stringify(shown)).toContain("waits for the 400 ms interval");
});

test("a heartbeat that resets no timer doesn't frame the helper that adopts higher terms", async () => {
  const helper = {
    find: `if (args.term > this.currentTerm) this.becomeFollower(args.term);
    this.role = "follower";
    this.resetElectionTimer();
    return true;`,
    replace: `this.see(args.term);
    this.role = "follower";
    return true;
  }
  private see(term: number): void {
    if (term <= this.currentTerm) return;
    if (this.role === "leader") this.resetElectionTimer();
    this.becomeFollower(term);`,
  };
  const { site } = await codeShownFor([helper]);
  expect(site?.source[site.line - 1].trim()).toBe(`this.role = "follower";`);
});

test("good timers get their margins, and no advice", async () => {
  expect(await marginsOf([])).toEqual([
    expect.stringMatching(/^100 failovers: median \d{3} ms, worst \d+ ms \(limit 5 s\), .* split votes$/),
    expect.stringMatching(/^On slow links: median \d{3} ms, worst \d+ ms \(limit 20 s\), [1-5]\d% had split votes$/),
  ]);
});

test("the margin covers every seed", async () => {
  const runs = await Promise.all([1, 2, 3].map(async (seed) => (await play([], `2a/failovers/${seed}`)).outcome));
  const worstOf = ({ failovers }: RunOutcome): number => Math.max(...failovers!.timesMs);
  const [best, middle, worst] = runs.toSorted((a, b) => worstOf(a) - worstOf(b));
  expect(marginLines([{ verdict: "pass", runs: [best, worst, middle] }], Infinity)).toEqual([
    expect.stringMatching(`^300 failovers: .* worst ${worstOf(worst)} ms`),
  ]);
});

test("randomInt passes with a new draw for each wait, and its large numbers still differ", async () => {
  const prints = { find: "    this.readPersist();", replace: "this.readPersist(); console.log(randomInt(100_000));" };
  const draws = { find: DRAW, replace: "randomInt(300, 600)" };
  const { outcome, trace } = await play([IMPORTS_RANDOM_INT, prints, draws], IN_STEP);
  const numbers = trace.events.flatMap((event) => (event.kind === "log" ? Number(event.text) : []));
  expect(outcome.verdict).toBe("pass");
  expect(Math.max(...numbers) - Math.min(...numbers)).toBeGreaterThan(1_000);
});

test.each([
  [
    "is drawn once from fair bytes",
    keeps("300 + (crypto.getRandomValues(new Uint32Array(1))[0] % 300)"),
    [/draw a new/],
  ],
  ["follows from the server's id", keeps("300 + 150 * this.me"), []],
  [
    "hardly varies after a split vote",
    [{ find: DRAW, replace: `this.role === "candidate" ? 1000 + Math.random() * 75 : 300 + Math.random() * 40` }],
    [/^Advice: Your candidates run again after 10\d\d to 10\d\d ms.* That can fail a grade/],
  ],
])("the advice on a timeout that %s", async (_, changes, advice) => {
  expect((await marginsOf(changes)).slice(2)).toEqual(advice.map((text) => expect.stringMatching(text) as unknown));
});

test.each([
  [300, 330, /^Advice: Your timeouts of 300 to 330 ms .* often split\. That can fail a grade: let them vary/],
  [2000, 3000, /^Advice: .* another round\. That can fail a grade: keep them at 1,000 ms or less\.$/],
  [
    300,
    360,
    /^Advice: Your timeouts of 300 to 360 ms .* often split: let them vary by 150 ms or more, between 300 and 1,000 ms\.$/,
  ],
  [110, 200, /^Advice: .* heartbeat interval of 100 ms.*: keep the timeouts between 300 and 1,000 ms\.$/],
  [1700, 2100, /^Advice: .* another round: keep them at 1,000 ms or less\.$/],
])("timeouts of %i to %i ms pass, with advice", async (from, to, advice) => {
  expect((await marginsOf(timeouts(from, to))).slice(2)).toEqual([expect.stringMatching(advice)]);
});
