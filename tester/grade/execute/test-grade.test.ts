/** The expected values come from docs/instructors/how-grades-work.md. */
import { outcomeWith, resultWith, VIOLATION } from "../../run/result.fixture";
import type { LabPlan } from "../plan";
import { playLab, type PlayedEnding } from "../played.fixture";
import { outOfTimeGrade, buildTestGrade } from "./test-grade";

/** The last seed is hidden. */
const TEST = { lab: "2a", name: "initial-election", title: "initial election", points: 10, seeds: [1, 2, 7_654_321] };
const OTHER = { ...TEST, name: "other", seeds: [1] };

const PLAN: LabPlan = { lab: "2a", tests: [OTHER, TEST], hasDeductions: true };

const LATE = "grading ran out of time";

test.each<[PlayedEnding[], string, number, string | undefined]>([
  [["pass", "pass", "pass"], "pass", 10, undefined],
  [["not-started"], "not-started", 0, undefined],
  [["audit fails", "pass", "pass"], "fail", 10, undefined],
  [["pass", "pass", "missing"], "unknown", 6.67, LATE],
  [["pass", "unknown", "pass"], "unknown", 6.67, "Nobody knows."],
  [["slow", "pass", "pass"], "fail", 6.67, undefined],
  [["slow", "unsafe", "pass"], "fail", 3.33, undefined],
  [["slow", "unknown", "pass"], "unknown", 3.33, "Nobody knows."],
  [["slow", "pass", "missing"], "unknown", 3.33, LATE],
])("the runs %j give %s and %d points", (endings, verdict, earned, reason) => {
  const grade = playLab(PLAN, (_, seed) => endings[seed]).tests[1];
  expect(grade).toMatchObject({ verdict, earned, reason });
  expect(grade.failure !== undefined).toBe(["fail", "not-started"].includes(verdict));
});

test("a preview that stops at a failure counts the seeds that didn't run, as the journal expects", () => {
  const runs = [outcomeWith({}), outcomeWith({ verdict: "fail", violation: VIOLATION })];
  const estimate = resultWith(runs, { points: 6, earned: 3, seedsPlanned: 3 });
  expect(buildTestGrade(estimate, PLAN, undefined).earned).toBe(2);
});

test("only a test that ends at its goals says how many seeds it may take", () => {
  const plan = { ...PLAN, tests: [OTHER, { ...TEST, schedule: { seeds: [1] } }] };
  expect(playLab(plan, () => "pass").tests.map(({ seedsMax }) => seedsMax)).toEqual([undefined, 3]);
});

test("without deductions, no run is said to count against the lab part", () => {
  const cappedBy = (hasDeductions: boolean) => playLab({ ...PLAN, hasDeductions }, () => "unsafe").tests[1].cappedBy;
  expect([cappedBy(true)?.because, cappedBy(false)]).toEqual(["safety", undefined]);
});

const hashOf = (...traces: string[]) =>
  buildTestGrade(
    resultWith(traces.map((traceHash) => outcomeWith({ verdict: "fail", violation: VIOLATION, traceHash }))),
    PLAN,
    undefined,
  ).hash;

test("two results have the same hash only if their runs were identical", () => {
  expect(hashOf("a", "b")).toBe(hashOf("a", "b"));
  expect(new Set([hashOf("a", "b"), hashOf("b", "a"), hashOf("ab"), hashOf("a")]).size).toBe(4);
});

test("a passing run counts by its statistics, whether or not its trace was hashed", () => {
  const of = (run: object) => buildTestGrade(resultWith([outcomeWith(run)]), PLAN, undefined).hash;
  const { stats } = outcomeWith({});
  expect(of({ traceHash: "" })).toBe(of({ traceHash: "a" }));
  expect(of({ stats: { ...stats, bytes: stats.bytes + 1 } })).not.toBe(of({ stats }));
});

test("a test that never started has no verdict", () => {
  expect(outOfTimeGrade(TEST)).toMatchObject({
    verdict: "unknown",
    earned: 0,
    reason: LATE,
    seedsPlanned: 3,
    seedsRun: 0,
    seedsPassed: 0,
    hash: hashOf(),
  });
});

test("a grade keeps each line's first warning", () => {
  const runs = [
    [1, 30],
    [2, 30],
  ].map(([seed, line]) =>
    outcomeWith({ seed, token: `2a/x/${seed}`, warnings: [{ file: "raft.go", line, text: "It leaks." }] }),
  );
  expect(buildTestGrade(resultWith(runs), PLAN, undefined)).toMatchObject({
    earned: resultWith(runs).points,
    warnings: [{ file: "raft.go", line: 30, text: "It leaks.", token: "2a/x/1" }],
  });
  expect(buildTestGrade(resultWith([outcomeWith({})]), PLAN, undefined)).not.toHaveProperty("warnings");
});
