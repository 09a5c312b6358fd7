/** A test earns its points through its own runs. A safety violation, or a failed audit or walk, caps the lab part. */
import * as fc from "fast-check";
import { describeTestChanges } from "./changes/test-changes";
import { planMismatch } from "./execute/journal";
import { formatGrade, type FormatContext } from "./formats/formats";
import { gradesCsv } from "./formats/grades-csv";
import { gradeWith } from "./grade.fixture";
import { forStudents } from "./hidden";
import { renderStudentPage } from "./pages/student-page";
import { planForProgram, planLabs, type LabPlan } from "./plan";
import { playLab, type PlayedEnding } from "./played.fixture";
import { doneSchema, type LabGrade } from "./result";
import { deductionsInWords, keepsPoints, sheetLines, sheetOf } from "./sheet";
import type { Credit } from "../score/rules";

/** The last test has no points. */
const POINTS = [4, 6, 20, 70, 0];

function planOf(credit: Credit, safetyCap: number | undefined, key?: Buffer): LabPlan {
  const tests = POINTS.map((points, i) => ({ lab: "2a", name: `t${i}`, title: `test ${i}`, points }));
  return planForProgram(planLabs(tests, { count: 2, key }, { credit, safetyCap })[0], "c0de");
}

const PLAN = planOf("all", 80);

type Endings = Record<number, PlayedEnding[]>;

function gradeOf(endings: Endings, plan = PLAN): LabGrade {
  return playLab(plan, (test, seed) => endings[test]?.[seed] ?? "pass");
}

const ALL_AUDITS: Endings = Object.fromEntries(POINTS.map((_, i) => [i, ["audit fails"]]));

test.each<[string, Endings, number]>([
  ["a slow program loses its test", { 0: ["slow"] }, 96],
  ["a broken law of safety caps the part", { 0: ["unsafe"] }, 80],
  ["in a second test it costs no more", { 0: ["unsafe"], 1: ["pass", "unsafe"] }, 80],
  ["below the cap the tests count", { 0: ["unsafe"], 2: ["slow"] }, 76],
  ["audits that fail in every test cost the cap alone", ALL_AUDITS, 80],
  ["a test's own runs go on after its audit has failed", { 3: ["audit fails", "slow"] }, 30],
  ["a test without points counts for nothing", { 4: ["unsafe"] }, 100],
])("%s", (_, endings, earned) => {
  expect(gradeOf(endings).earned).toBe(earned);
});

test("a test whose audit fails keeps its points, and hasn't passed", () => {
  const cappedBy = { token: "2a/t3/2+a7.0-1", because: "follow-up" };
  expect(gradeOf({ 3: ["pass", "audit fails"] }).tests[3]).toMatchObject({ verdict: "fail", earned: 70, cappedBy });
});

test("without a cap, a failed audit or a broken law costs only that test's points", () => {
  const plan = planOf("all", undefined);
  expect([gradeOf(ALL_AUDITS, plan).earned, gradeOf({ 0: ["unsafe"] }, plan).earned]).toEqual([0, 96]);
});

test("with --credit fraction, a test earns the share of its own runs that pass", () => {
  expect(gradeOf({ 3: ["audit fails", "slow"] }, planOf("fraction", 80)).earned).toBe(65);
});

const anyEnding = fc.constantFrom<PlayedEnding>("pass", "pass", "pass", "slow", "unsafe", "audit fails", "unknown");
const anyEndings = fc.array(fc.tuple(anyEnding, anyEnding), { minLength: 5, maxLength: 5 });
const anyPlan = fc
  .tuple(fc.constantFrom<Credit>("all", "fraction"), fc.constantFrom(undefined, 0, 80))
  .map((choices) => planOf(...choices));

const CONTEXT = { gradescope: {}, classroom50: {}, folder: "" } as FormatContext;

test("every grade is read back from a journal", async () => {
  await fc.assert(
    fc.property(anyEndings, anyPlan, (endings, plan) => {
      const result = gradeOf(endings, plan);
      expect(doneSchema.safeParse({ result, cost: { cpuMs: 0, wallMs: 0, attempts: 1 } }).error).toBeUndefined();
      expect(planMismatch(result, plan)).toBeUndefined();
    }),
  );
});

test("a journal line that is missing its cap is rejected", () => {
  const forged = { ...gradeOf({ 0: ["unsafe"] }), cap: undefined, earned: 96 };
  expect(planMismatch(forged, PLAN)).toBe("its cap is none, but its test results imply 80");
});

const PAGE = { style: "", timelineOf: () => undefined };

test("every output that shows the points also mentions the cap", () => {
  const grade = gradeWith([gradeOf({ 0: ["unsafe"] })]);
  const formats = (["gradescope", "classroom50", "prairielearn", "autolab", "junit", "github-summary"] as const).map(
    (name) => formatGrade(name, grade, CONTEXT),
  );
  const because = describeTestChanges(gradeWith([gradeOf({ 0: ["slow"] })]), grade, Infinity);
  for (const text of [...formats, gradesCsv([grade]), renderStudentPage(grade, PAGE), because.join()])
    expect(text).toContain("earned 96 points, but the score is capped at 80 because a run broke a safety law in");
});

test("the cap doesn't reveal a withheld seed", () => {
  const plan = planOf("fraction", 80, Buffer.from("a secret"));
  const grade = gradeWith([gradeOf({ 0: ["slow", "audit fails"], 1: ["pass", "unsafe"] }, plan)]);
  for (const { seeds } of plan.tests.slice(0, 2)) {
    expect(JSON.stringify(grade)).toContain(String(seeds[1]));
    expect(JSON.stringify(forStudents(grade, false))).not.toContain(String(seeds[1]));
  }
});

test("a student's page explains each cause once and keeps each test's token", () => {
  const page = renderStudentPage(gradeWith([gradeOf(ALL_AUDITS)]), PAGE);
  expect(page.match(/<pre class="message">/g)).toHaveLength(1);
  expect(page).toContain("in 5 extra runs");
  for (const i of POINTS.keys()) expect(page).toMatch(new RegExp(`id="2a-t${i}"[^]*2a/t${i}/1\\+a7`));
});

test("a cap is explained only if it costs points", () => {
  expect(deductionsInWords(gradeOf({ 2: ["unsafe"] }))).toEqual([]);
  const lab = gradeOf({ 0: ["slow"], 1: ["unsafe"] });
  const words = `Lab 2A: The tests earned 90 points, but the score is capped at 80 because a run broke a safety law in "test 1".`;
  expect(deductionsInWords(lab)).toEqual([words]);
});

test("the sum in words leads from the lab parts to the total", () => {
  const labs = [gradeOf({ 0: ["slow"] }), { ...gradeOf({ 0: ["unsafe"] }), lab: "2b" }];
  expect(sheetLines(gradeWith(labs, { worth: { "2a": 30, "2b": 70 }, lateness: { days: 1, percent: 10 } }))).toEqual([
    "Lab 2A: 96 of 100 points, which count as 28.8 of 30",
    "Lab 2B: 80 of 100 points, which count as 56 of 70",
    `  The tests earned 96 points, but the score is capped at 80 because a run broke a safety law in "test 0".`,
    "The submission was 1 day late, which costs 10% of its points. (−8.48)",
    "Total: 76.32 of 100 points",
  ]);
});

test("a test without a verdict makes the total a bound that allows for the cap", () => {
  expect(sheetOf(gradeWith([gradeOf({ 0: ["unknown"] })]))).toMatchObject({ certainty: "bound", earned: 80 });
});

test("a dropped test without a verdict doesn't hold up the grade", () => {
  expect(sheetOf(gradeWith([gradeOf({ 4: ["unknown"] })]))).toMatchObject({ certainty: "final", earned: 100 });
});

test.each([
  ["fail", 4, 4, true],
  ["fail", 2, 4, false],
  ["fail", 0, 0, false],
  ["pass", 4, 4, false],
  ["unknown", 4, 4, false],
] as const)(
  "whether %s with %d of %d points is a failure that keeps its points: %s",
  (verdict, earned, points, keeps) => {
    expect(keepsPoints({ verdict, earned, points })).toBe(keeps);
  },
);
