import { runEvent } from "../engine/trace/run-event.fixture";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Problem, ScenarioResult, SuiteResult } from "../run/result";
import { Trace } from "../engine/trace/trace";
import { createPaint } from "../report/terminal/paint";
import { FAILED_RESULT, outcomeWith, PASSED_RESULT, resultWith, suiteWith, VIOLATION } from "../run/result.fixture";
import { rehearsalOffer } from "./rehearsal-offer";
import { SuiteOutput } from "./suite-output";
import { buildResults } from "../report/results";
import { withRunReports } from "../explain/explain";

const folder = mkdtempSync(join(tmpdir(), "failures-"));
afterAll(() => rmSync(folder, { recursive: true }));
const failures = { folder, parts: () => ({ script: "draw();", style: "" }) };

/** Returns the output for a suite whose results arrive one at a time. */
function printSuite(
  suite: SuiteResult,
  { verbose = false, printsAll = false, isBrief = true, testCount = 0, warnings = [] as Problem[] } = {},
): string {
  let text = "";
  const report = new SuiteOutput({
    write: (part: string) => (text += part),
    paint: createPaint(false),
    impl: suite.impl,
    verbose,
    printsAll,
    failures,
    testCount: () => testCount,
    rowsTaken: isBrief ? () => 1 : undefined,
    rehearsal: (labs) => [rehearsalOffer(labs, suite.impl)],
    after: (lab) => (lab === "2a" ? "2b" : undefined),
  });
  if (suite.problems.length > 0) report.problems(suite.problems);
  report.warnings(warnings);
  for (const result of suite.scenarios) report.scenario(result);
  report.end(suite);
  return text;
}

function gap(title: string): ScenarioResult {
  const frames = ["at new Raft (raft.ts:69:5)"];
  const todo = { lab: "2a", what: "the constructor of Raft" };
  const violation = { ...VIOLATION, frames, todo, what: "lab 2a: the constructor of Raft is still to be written" };
  const run = outcomeWith({ verdict: "not-started", violation });
  return resultWith([run], { title, scenario: title, verdict: "not-started", earned: 0, seedsPlanned: 8 });
}

const GAP = `Lab 2A, step 2 of 4: ask for votes, and send heartbeats
Not started: you still have to write the constructor of Raft for Lab 2A.
It goes here:       starter/raft.ts:69:5
What to build:      labs/2a/README.md
`;

test("for an untouched starter, the first step is printed once", () => {
  expect(printSuite(suiteWith([gap("initial election"), gap("re-election")]))).toBe(
    `${GAP}
See all with ALL=1 or --all.
Lab 2A: 0 tests passed, 2 not started, others not run
`,
  );
});

test("a lab part that isn't started is reported before any other failure", () => {
  expect(printSuite(suiteWith([gap("basic"), FAILED_RESULT, { ...PASSED_RESULT, points: 60, earned: 60 }]))).toBe(
    `${GAP}
See all with ALL=1 or --all.
Lab 2A: 60 of 100 points (1 failed: -20, 1 not started: -20)
`,
  );
});

/** Returns a failed test whose run has this many events. */
function makeFailure(scenario: string, events: number): ScenarioResult {
  const { shown } = FAILED_RESULT;
  const run = { ...shown!, scenario, token: `2a/${scenario}/7`, stats: { ...shown!.stats, events } };
  return { ...FAILED_RESULT, scenario, title: scenario, shown: run };
}

test("the most basic failure is shown, and the report ends with the sum and the next command", () => {
  const text = printSuite(
    suiteWith([PASSED_RESULT, makeFailure("long", 900), makeFailure("short", 90), PASSED_RESULT]),
  );
  expect(text).toBe(`FAILED  long (Lab 2A, seed 7)
  Broken law: At most one leader per term (Raft §5.2), at 1.204 s, S0 and S2
  S2 became leader of term 3, which S0 has led since 0.911 s.
    expected  one leader in term 3
    got       S0 and S2
  Often: votedFor isn't kept for the whole term.

The replay shows what your servers printed.
See all with ALL=1 or --all.
Lab 2A: 2 tests passed, 2 failed, others not run
Replay: npx raftlab replay 2a/long/7
`);
});

test("with no row limit, each passing test gets a line, and the other failures are listed", () => {
  const text = printSuite(suiteWith([PASSED_RESULT, makeFailure("long", 900), makeFailure("short", 90)]), {
    isBrief: false,
  });
  expect(text).toMatch(/^Lab 2A +time.*\nPassed {2}initial election.*\n\nFAILED {2}long/);
  expect(text).toContain(
    "\n\nFAILED in Lab 2A: At most one leader per term\n     1.204 s  2a/short/7\n\nLab 2A: 1 test passed, 2 failed",
  );
  expect(text).toMatch(/\nFix 2a\/long\/7 first\. .*\n {2}npx raftlab test 2a\/long --seed 7\n$/);
});

test.each([
  [{ leftOut: 21 }, "21 not run (you asked to stop at a failure)"],
  [{ leftOut: 2 }, "2 not run (you asked to stop at a failure). 19 not run (not selected)"],
  [{ leftOut: 21, problems: [{ text: "a type error" }] }, "21 not run (the code doesn't compile)"],
  [{ isInterrupted: true }, "21 not run (the tests were stopped)"],
])("skipped tests are reported with a reason: %j", (changes, reason) => {
  const text = printSuite(suiteWith([FAILED_RESULT], changes), { testCount: 22 }).replace(/\n {8}/g, " ");
  expect(text).toContain(`Other tests: ${reason}.`);
  expect(text).toContain("\nLab 2A: 0 tests passed, 1 failed, others not run\n");
});

test("warnings are printed next to the diagnosis, and only if a test fails", () => {
  const warnings = [{ file: "raft.ts", line: 1, column: 2, text: "warning: nothing waits here" }];
  expect(printSuite(suiteWith([FAILED_RESULT]), { warnings })).toMatch(
    /Broken law[^]*^starter\/raft.ts:1:2 - warning: nothing waits/m,
  );
  expect(printSuite(suiteWith([PASSED_RESULT]), { warnings })).not.toContain("warning");
});

test("with printsAll, each failure is reported in full", () => {
  const text = printSuite(suiteWith([makeFailure("long", 900), makeFailure("short", 90)]), { printsAll: true });
  expect(text.match(/Replay: .*/g)).toEqual(
    ["long", "short"].map((name) => `Replay:    npx raftlab replay 2a/${name}/7`),
  );
});

test("after a full score it suggests the next step", () => {
  const text = printSuite(suiteWith([{ ...PASSED_RESULT, points: 100, earned: 100 }]));
  expect(text).toMatch(
    /Lab 2A: 100 of 100 points\n.*\n.*other seeds.*raftlab rehearse 2a\nNext: Lab 2B\. Read labs\/2b\/README\.md\.\n$/,
  );
  expect(printSuite(suiteWith([PASSED_RESULT]))).not.toContain("Next:");
});

test("tests are counted per lab, and runs and time across all labs", () => {
  const text = printSuite(suiteWith([PASSED_RESULT, PASSED_RESULT, { ...PASSED_RESULT, lab: "2b" }]));
  expect(text).toMatch(
    /\n\nLab 2A: 2 tests passed, others not run\nLab 2B: 1 test passed, others not run\n24 runs of 3 tests in 1\.9 s\n/,
  );
});

test("a type error is printed with no other output", () => {
  const suite = suiteWith([], { problems: [{ file: "raft.ts", line: 1, column: 2, text: "error TS1: no" }] });
  expect(printSuite(suite)).toBe(
    `starter/raft.ts:1:2 - error TS1: no
        ${readFileSync("starter/raft.ts", "utf8").split("\n")[0].replace(/^/, "1 | ")}

Fix the error in starter first: no test counts until then.
`,
  );
});

test("an internal error is reported as the kit's fault", () => {
  expect(printSuite(suiteWith([], { fault: "oops" }))).toBe("tester: an error in raftlab, not in your code: oops\n");
});

test.each([
  ["machine", "tester: Go is missing.\n"],
  ["gap", "tester: Go is missing. If you can't resolve this, ask your instructor.\n"],
] as const)("a fault with the cause %s isn't called an error in raftlab", (faultCause, text) => {
  expect(printSuite(suiteWith([], { fault: "Go is missing.", faultCause }))).toBe(text);
});

test("a failed run leaves a timeline, and the report names it", () => {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "re-election", seed: 7 }));
  trace.record(1_000, { kind: "boot", server: 2, incarnation: 1 });
  const text = printSuite(suiteWith([{ ...FAILED_RESULT, trace: trace.jsonl() }]));
  expect(text).toMatch(/Timeline: +\S+starter-2a-initial-election-7\.html\n/);
  expect(readdirSync(folder)).toEqual(["starter-2a-initial-election-7.html", "starter-2a-initial-election-7.log"]);
  for (const file of readdirSync(folder)) {
    expect(readFileSync(join(folder, file), "utf8")).toContain("At most one leader per term");
  }
});

test("server output from a passing run is shown on request", () => {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "re-election", seed: 7 }));
  trace.record(1_000, { kind: "log", server: 2, level: "log", text: "hello" });
  const suite = suiteWith([{ ...PASSED_RESULT, trace: trace.jsonl() }]);
  expect(printSuite(suite, { verbose: true })).toContain("  What the servers printed:\n    0.001 s  S2: hello\n");
  expect(printSuite(suite)).not.toContain("hello");
});

test("a very long run's log is written only on request, and the log file explains how", () => {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "re-election" }));
  for (let i = 0; i < 6; i++) trace.record(i, { kind: "log", server: 0, level: "log", text: "x".repeat(1_000_000) });
  const shown = { ...FAILED_RESULT.shown!, token: "2a/re-election/77" };
  printSuite(suiteWith([{ ...FAILED_RESULT, shown, trace: trace.jsonl() }]));
  const log = readFileSync(join(folder, "starter-2a-re-election-77.log"), "utf8");
  expect(log.length).toBeLessThan(10_000);
  expect(log).toContain("npx raftlab export 2a/re-election/77 --to log --out run.log");
});

test("a failed run's trace is read once for terminal, page, log and JSON", () => {
  const trace = new Trace();
  trace.record(0, runEvent({ scenario: "re-election" }));
  const shown = { ...FAILED_RESULT.shown! };
  const suite = suiteWith([{ ...FAILED_RESULT, shown, runs: [shown], trace: trace.jsonl() }]);
  const parse = jest.spyOn(Trace, "parse");
  printSuite(suite);
  const kit = { version: "", hash: "", nodeMajor: 22 };
  const { scenarios } = buildResults(withRunReports(suite), {
    kit,
    seeds: { choice: "", base: 1 },
    verdict: "fail",
    exitCode: 1,
  });
  expect(scenarios[0].runs[0].diagnosis).toBeDefined();
  expect(parse).toHaveBeenCalledTimes(1);
});

test("a failed audit isn't counted as a failed test", () => {
  const audit = { ...FAILED_RESULT.shown!, edits: "a20.0-1", followUps: 1 };
  const text = printSuite(suiteWith([{ ...FAILED_RESULT, runs: [audit], shown: audit }]));
  expect(text).toContain("Lab 2A: an extra run failed, 1 test passed");
});

test("a failing lab part's points aren't shown until it has run its spare seeds", () => {
  const passed = { ...PASSED_RESULT, points: 80, earned: 80 };
  const failed = { ...FAILED_RESULT, earned: 5, penalizedBy: { token: "t", because: "safety" } } as const;
  const quick = [passed, failed].map((each) => ({ ...each, lacks: "spare seeds" as const }));
  expect(printSuite(suiteWith(quick))).toContain("\nLab 2A: 1 test passed, 1 failed\n");
  expect(printSuite(suiteWith(quick), { isBrief: false })).toMatch(/1 failed\nFor points, use SEEDS=grade .*\n10 runs/);
  expect(printSuite(suiteWith([passed, failed]), { isBrief: false })).toContain(
    'Lab 2A: 76 of 100 points (1 failed: -15, deductions: -9)\n  A run broke a safety law in "re-election"',
  );
});

describe("a failure whose replay is still to come", () => {
  function showVerdict() {
    const screen = { text: "", offered: 0 };
    const write = (part: string) => (screen.text += part);
    const options = { write, paint: createPaint(false), impl: "starter", verbose: false, rowsTaken: () => 1 };
    const report = new SuiteOutput({ ...options, failures, onFirstFailure: () => screen.offered++ });
    report.early({ ...FAILED_RESULT, canInspect: true });
    return { screen, report };
  }

  test("shows its law before the replay ends, and the rest once", async () => {
    const { screen, report } = showVerdict();
    const replay = Promise.withResolvers<ScenarioResult>();
    const adding = [1, 2].map(() => report.addCode(() => replay.promise, undefined));
    expect(screen.text).toMatch(/FAILED.*\n {2}Broken law.*\n {2}S2 became leader.*\n$/);
    replay.resolve(FAILED_RESULT);
    await Promise.all(adding);
    report.end(suiteWith([FAILED_RESULT]));
    expect(screen).toEqual({ text: printSuite(suiteWith([FAILED_RESULT])), offered: 1 });
  });

  test("gets its rest after a Ctrl-C only if the report is ended", async () => {
    const { screen, report } = showVerdict();
    await report.addCode(() => Promise.resolve(FAILED_RESULT), AbortSignal.abort());
    expect(screen.text).not.toContain("Often");
    report.end(suiteWith([FAILED_RESULT]));
    expect(screen.text).toMatch(/Often[^]*Replay:/);
  });
});
