/** The expected values come from docs/instructors/how-grades-work.md. */
import { outcomeWith, resultWith, VIOLATION } from "../../run/result.fixture";
import type { LabPlan } from "../plan";
import { playLab, type PlayedEnding } from "../played.fixture";
import { outOfTimeGrade, buildTestGrade } from "./test-grade";
import type { Credit } from "../../score/rules";

/** The last seed is hidden. */
const TEST = { lab: "2a", name: "initial-election", title: "initial election", points: 10, seeds: [1, 2, 7_654_321] };
const OTHER = { ...TEST, name: "other", seeds: [1] };

const planOf = (credit: Credit, safetyCap?: number): LabPlan => ({
  lab: "2a",
  tests: [OTHER, TEST],
  credit,
  safetyCap,
});
const gradeOf = (endings: PlayedEnding[], plan: LabPlan) => playLab(plan, (_, seed) => endings[seed]).tests[1];

const LATE = "grading ran out of time";

test.each<[Credit, PlayedEnding[], string, number, string | undefined]>([
  ["all", ["pass", "pass", "pass"], "pass", 10, undefined],
  ["all", ["pass", "pass", "slow"], "fail", 0, undefined],
  ["all", ["not-started"], "not-started", 0, undefined],
  ["all", ["audit fails", "pass", "pass"], "fail", 10, undefined],
  ["all", ["pass", "pass", "missing"], "unknown", 0, LATE],
  ["all", ["pass", "unknown", "pass"], "unknown", 0, "Nobody knows."],
  ["all", ["audit fails", "pass", "missing"], "unknown", 0, LATE],
  ["all", ["unknown", "missing", "slow"], "fail", 0, undefined],
  ["fraction", ["slow", "pass", "pass"], "fail", 6.67, undefined],
  ["fraction", ["slow", "unsafe", "pass"], "fail", 3.33, undefined],
  ["fraction", ["slow", "unknown", "pass"], "unknown", 3.33, "Nobody knows."],
  ["fraction", ["slow", "pass", "missing"], "unknown", 3.33, LATE],
])("with credit %s, the runs %j give %s and %d points", (credit, endings, verdict, earned, reason) => {
  const grade = gradeOf(endings, planOf(credit, 80));
  expect(grade).toMatchObject({ verdict, earned, reason });
  expect(grade.failure !== undefined).toBe(["fail", "not-started"].includes(verdict));
});

test("without a cap, a failed audit is a failed seed", () => {
  const grade = gradeOf(["pass", "audit fails"], planOf("all"));
  expect(grade).toMatchObject({ earned: 0, seedsPlanned: 3, seedsRun: 2, seedsPassed: 1, cappedBy: undefined });
});

const hashOf = (...traces: string[]) =>
  buildTestGrade(
    resultWith(traces.map((traceHash) => outcomeWith({ verdict: "fail", violation: VIOLATION, traceHash }))),
    planOf("all"),
    undefined,
  ).hash;

test("two results have the same hash only if their runs were identical", () => {
  expect(hashOf("a", "b")).toBe(hashOf("a", "b"));
  expect(new Set([hashOf("a", "b"), hashOf("b", "a"), hashOf("ab"), hashOf("a")]).size).toBe(4);
});

test("a passing run counts by its statistics, whether or not its trace was hashed", () => {
  const of = (run: object) => buildTestGrade(resultWith([outcomeWith(run)]), planOf("all"), undefined).hash;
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
  expect(buildTestGrade(resultWith(runs), planOf("all"), undefined)).toMatchObject({
    earned: resultWith(runs).points,
    warnings: [{ file: "raft.go", line: 30, text: "It leaks.", token: "2a/x/1" }],
  });
  expect(buildTestGrade(resultWith([outcomeWith({})]), planOf("all"), undefined)).not.toHaveProperty("warnings");
});
