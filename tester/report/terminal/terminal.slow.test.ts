/** Checks that a lab part's report fits on one screen, however long its texts are. */
import * as fc from "fast-check";
import { shown } from "../../base/text/shown";
import { runReportOf } from "../../explain/wording/failure";
import type { ExplainedResult } from "../../explain/explain";
import { FAILED, PASSED_RESULT, resultWith, suiteWith, VIOLATION } from "../../run/result.fixture";
import { FORGETFUL, inspectLines } from "../../explain/replay/lines.fixture";
import { createPaint } from "./paint";
import { TerminalReport, type TerminalOptions } from "./terminal";

const WIDTH = 80;
/** The 36th row is reserved for make's last line. */
const ROWS_MAX = 35;
/** Make's last line and the prompt take two of 24 rows. */
const FAILURE_ROWS_MAX = 22;

function rowsOf(text: string): number {
  const lines = text.trimEnd().split("\n");
  return lines.reduce((sum, each) => sum + Math.max(1, Math.ceil(each.length / WIDTH)), 0);
}

function captureOutput(tell: (report: TerminalReport) => void, options: Partial<TerminalOptions> = {}): string {
  let text = "";
  const write = (part: string): void => void (text += part);
  const plain = { write, impl: "starter", paint: createPaint(false), verbose: false };
  tell(new TerminalReport({ ...plain, rowsTaken: () => 1, ...options }));
  return text;
}

const words = fc.nat(120).map((count) => `word${" word".repeat(count)}`);
const many = fc.array(words, { maxLength: 30, size: "max" });
const path = fc.nat(600).map((length) => `/${"p".repeat(length)}`);
const texts = fc.record({ a: words, b: words, c: words, d: words, lines: many, frames: many, isHint: fc.boolean() });

type SampleTexts = Record<"a" | "b" | "c" | "d", string> & { lines: string[]; frames: string[]; isHint: boolean };

function failureOf({ a, b, c, d, lines, frames, isHint }: SampleTexts): ExplainedResult {
  const violation = { ...VIOLATION, title: a, what: `${b}\n${c}`, expected: c, got: d, frames, evidence: lines };
  const run = { ...FAILED, violation, logs: lines, story: lines };
  const event = { n: 1, atUs: 0 };
  const runReport = runReportOf(run, {
    broken: [{ ...event, rule: "a", words: d, source: "", servers: [0], what: c, isHint: isHint || undefined }],
    facts: lines.map((text) => ({ kind: "count", text })),
    waiting: lines.map((text) => ({ server: 0, sinceUs: 0, text })),
    hidden: lines,
    readAgain: a,
  });
  return { ...resultWith([run], { title: b, scenario: "failing", verdict: "fail", earned: 0 }), runReport };
}

test("a failure takes at most 24 rows, with passed tests, warnings and long paths", async () => {
  const property = fc.property(texts, many, path, path, (text, warnings, impl, page) => {
    const passed = Array.from({ length: 40 }, () => ({ ...PASSED_RESULT, points: 1, earned: 1, runReport: undefined }));
    const results = [...passed, failureOf(text), failureOf(text)];
    const tell = (report: TerminalReport): void => {
      report.warnings(warnings.map((each) => ({ file: "raft.ts", line: 1, text: `warning: ${each}` })));
      for (const result of results) report.result(result);
      report.end(suiteWith(results, { leftOut: 3 }));
    };
    const screen = captureOutput(tell, {
      impl,
      writeTimeline: () => page,
      timelineOf: () => page,
      hasHint: () => true,
      testCount: () => 99,
    });
    expect(rowsOf(screen)).toBeLessThanOrEqual(FAILURE_ROWS_MAX);
    expect(screen).toMatch(/^Lab 2A, step 2 of 4: .*\nFAILED[^]*\nLab 2A: \d+ tests passed.*\nReplay: .*\n$/);
  });
  await fc.assert(property, { numRuns: 20 });
});

const SHORT_FAILURE = failureOf({ a: "a", b: "b", c: "c", d: "d", lines: [], frames: [], isHint: false });

function tellShortFailure(report: TerminalReport): void {
  report.result(SHORT_FAILURE);
  report.end(suiteWith([SHORT_FAILURE]));
}

test.each([true, false])("a hint is offered only if there is one: %s", (hasHint) => {
  expect(captureOutput(tellShortFailure, { hasHint: () => hasHint }).includes("npx raftlab hint")).toBe(hasHint);
});

const LONG_LINES = `this.term = 0;${`\nthis.padding = "${"x ".repeat(50)}";`.repeat(20)}`;

test("a terminal of 24 rows still shows the diagnosis, the code, the hint, the sum and the command", async () => {
  const found = await inspectLines(FORGETFUL.replace("this.term = 0;", LONG_LINES));
  const failure = { ...resultWith([found.runReport!.run], { verdict: "fail", earned: 0 }), ...found };
  const tell = (report: TerminalReport): void => {
    report.result(failure);
    report.end(suiteWith([failure], { leftOut: 3 }));
  };
  const screen = captureOutput(tell, { hasHint: () => true });
  expect(rowsOf(screen)).toBeLessThanOrEqual(FAILURE_ROWS_MAX);
  expect(screen).toMatch(
    /^Lab 2A, step 2 of 4: .*\nFAILED[^]*Broken law: [^]*> 22 \|[^]*\nHint: [^]*Lab 2A: .*\nReplay: .*\n$/,
  );
  expect(screen.match(/^[ >]+\d+ \|/gm)!.length).toBeGreaterThanOrEqual(7);
});

test.each([
  ["none", /^WARNING {2}/],
  ["stuck", /^FAILED {2}/],
] as const)("the heading says whether a run is only a warning (harm: %s)", (harm, heading) => {
  const result = { ...SHORT_FAILURE, shown: { ...SHORT_FAILURE.shown!, harm } };
  expect(captureOutput((report) => report.result(result), { printsAll: true })).toMatch(heading);
});

test.each([true, false])("a counterexample is offered only if the cause is a guess: %s", (isHint) => {
  const failure = failureOf({ a: "a", b: "b", c: "c", d: "d", lines: [], frames: [], isHint });
  const tell = (report: TerminalReport): void => {
    report.result(failure);
    report.end(suiteWith([failure]));
  };
  const screen = captureOutput(tell, { canShrink: () => true });
  expect(screen.includes("Counterexample: npx raftlab shrink 2a/")).toBe(isHint);
});

test("the cause is always shown, and no sentence is cut", async () => {
  const sentence = fc.nat(50).map((count) => `Begin${" word".repeat(count)} end.`);
  const facts = fc.array(sentence, { minLength: 1, maxLength: 6 }).map((all) => all.join(" "));
  const property = fc.property(sentence, facts, fc.boolean(), (c, fact, isHint) => {
    const failure = failureOf({ a: "a", b: "b", c, d: c, lines: [fact], frames: [], isHint });
    failure.runReport!.failure!.violation.evidence = [];
    const screen = printedSuite([failure]);
    expect(screen.match(/Begin/g)).toHaveLength(screen.match(/end\./g)!.length);
    expect(rowsOf(screen)).toBeLessThanOrEqual(FAILURE_ROWS_MAX);
  });
  await fc.assert(property, { numRuns: 20 });
});

function passing(lab: string, count: number): ExplainedResult[] {
  const result = { ...PASSED_RESULT, lab, points: 1, earned: 1, runReport: undefined };
  return Array.from({ length: count }, (_, i) => ({ ...result, title: `test ${i + 1}` }));
}

function printedSuite(results: ExplainedResult[], note?: string, options?: Partial<TerminalOptions>): string {
  return captureOutput((report) => {
    for (const [i, result] of results.entries()) {
      report.result(result);
      if (result.lab !== results[i + 1]?.lab) report.endPart();
    }
    report.end(suiteWith(results), note === undefined ? undefined : shown(note));
  }, options);
}

test("passing tests fill the rows left by the note and the summary, and the rest are counted", async () => {
  const property = fc.property(fc.integer({ min: 1, max: 60 }), fc.option(path, { nil: undefined }), (count, note) => {
    const screen = printedSuite(passing("2b", count), note);
    const listed = screen.match(/^Passed {2}test \d+/gm)!.length;
    const [, more = 0] = /^Passed {2}(\d+) more tests\. See all with ALL=1 or --all\.$/m.exec(screen) ?? [];
    expect(listed + Number(more)).toBe(count);
    expect(rowsOf(screen)).toBeLessThanOrEqual(ROWS_MAX);
    if (listed < count) expect(rowsOf(screen)).toBe(ROWS_MAX);
  });
  await fc.assert(property, { numRuns: 20 });
  expect(printedSuite(passing("2b", 60), undefined, { printsAll: true }).match(/^Passed {2}test/gm)).toHaveLength(60);
});

test("an earlier lab part that passes takes one row of the same screen", () => {
  const earlier = passing("1a", 40);
  const lines = Array<string>(30).fill("word");
  const failure = failureOf({ a: "a", b: "b", c: "c", d: "d", lines, frames: [], isHint: false });
  for (const last of [passing("2a", 40), [failure, failure]]) {
    // The command reserves a row for the points of each additional lab part.
    const screen = printedSuite([...earlier, ...last], undefined, { rowsTaken: () => 2 });
    expect(screen).toMatch(/^Passed {2}40 tests of Lab 1A\n\n(Lab 2A|FAILED)/);
    expect(rowsOf(screen)).toBeLessThanOrEqual(last.includes(failure) ? FAILURE_ROWS_MAX + 2 : ROWS_MAX);
  }
});

test("errors in the code take at most 24 rows, and those that are left out are counted", () => {
  const problems = Array.from({ length: 50 }, (_, i) => ({ file: "none.ts", line: i + 1, text: "error TS1: no" }));
  const screen = captureOutput((report) => report.problems(problems));
  expect(rowsOf(screen)).toBe(FAILURE_ROWS_MAX);
  expect(screen).toContain("none.ts:19:1 - error TS1: no\n… and 31 more. See all with ALL=1 or --all.\n");
  expect(captureOutput((report) => report.problems(problems), { printsAll: true })).toContain("none.ts:50:1");
});

test("an early failure is the only one shown in full", () => {
  const [basic, remembered] = ["basic", "remembered"].map((name) => {
    const run = { ...FAILED, token: `2a/${name}/7` };
    return {
      ...resultWith([run], { title: name, scenario: name, verdict: "fail", earned: 0 }),
      runReport: runReportOf(run),
    };
  });
  const screen = captureOutput((report) => {
    report.early(remembered);
    const results = [basic, remembered];
    for (const result of results) report.result(result);
    report.end(suiteWith(results));
  });
  expect(screen.match(/^FAILED.*|\d failed/gm)).toEqual(["FAILED  remembered (Lab 2A, seed 7)", "2 failed"]);
});

test("a full report says what its test does", () => {
  const run = { ...FAILED, lab: "2a", scenario: "re-election" };
  const result = { ...resultWith([run], { verdict: "fail" }), runReport: runReportOf(run) };
  expect(captureOutput((report) => report.result(result), { printsAll: true })).toContain(
    "(labs/2a/scenarios/re-election.ts)",
  );
});

test.each([
  ["an extra run with random faults", { edits: "g3.1" }],
  ['an extra run after "speed"', { edits: "a20.0-1", auditedAtUs: 1_000 }],
])("the heading calls the failure %s", (name, extra) => {
  const run = { ...FAILED, ...extra };
  const result = { ...resultWith([run], { title: "speed", verdict: "fail" }), runReport: runReportOf(run) };
  expect(printedSuite([result])).toMatch(new RegExp(`^FAILED  ${name} `));
});

test.each([false, true])("a failure is on the screen before its page is written (verbose: %s)", (verbose) => {
  const calls: string[] = [];
  const write = (part: string): void => void calls.push(part);
  const writeTimeline = (): unknown => calls.push("<written>");
  captureOutput((report) => report.early(SHORT_FAILURE), { verbose, write, writeTimeline, timelineOf: () => "a.html" });
  expect(calls.join("")).toMatch(/a\.html[^]*<written>/);
});
