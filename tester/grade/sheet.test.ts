/** A test earns its points through its own runs. A safety violation, or a failed audit or walk, causes a deduction. */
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

/** The last test has no points. */
const POINTS = [4, 6, 20, 70, 0];

function planOf(hasDeductions: boolean, key?: Buffer): LabPlan {
  const tests = POINTS.map((points, i) => ({ lab: "2a", name: `t${i}`, title: `test ${i}`, points }));
  return planForProgram({ ...planLabs(tests, { count: 2, key })[0], hasDeductions }, "c0de");
}

const PLAN = planOf(true);

type Endings = Record<number, PlayedEnding[]>;

function gradeOf(endings: Endings, plan = PLAN): LabGrade {
  return playLab(plan, (test, seed) => endings[test]?.[seed] ?? "pass");
}

const ALL_AUDITS: Endings = Object.fromEntries(POINTS.map((_, i) => [i, ["audit fails"]]));

test.each<[string, Endings, number]>([
  ["a slow run loses its share of its test", { 0: ["slow"] }, 98],
  ["a broken law of safety also costs a tenth", { 0: ["unsafe"] }, 88],
  ["in a second test it costs only that run's share", { 0: ["unsafe"], 1: ["pass", "unsafe"] }, 85],
  ["audits that fail in every test cost one deduction", ALL_AUDITS, 98],
  ["a test's own runs go on after its audit has failed", { 3: ["audit fails", "slow"] }, 63],
  ["a test without points counts for nothing", { 4: ["unsafe"] }, 100],
])("%s", (_, endings, earned) => {
  expect(gradeOf(endings).earned).toBe(earned);
});

test("in a text about several lab parts, a deduction names its own", () => {
  expect(deductionsInWords(gradeOf({ 0: ["unsafe"] }))[0]).toMatch(/^Lab 2A: \w/);
});

test("a test whose audit fails keeps its points, and hasn't passed", () => {
  const cappedBy = { token: "2a/t3/2+a7.0-1", because: "follow-up" };
  expect(gradeOf({ 3: ["pass", "audit fails"] }).tests[3]).toMatchObject({ verdict: "fail", earned: 70, cappedBy });
});

test("without deductions, a failed audit costs nothing, and a broken law only its run's share", () => {
  const plan = planOf(false);
  expect([gradeOf(ALL_AUDITS, plan).earned, gradeOf({ 0: ["unsafe"] }, plan).earned]).toEqual([100, 98]);
});

const anyEnding = fc.constantFrom<PlayedEnding>("pass", "pass", "pass", "slow", "unsafe", "audit fails", "unknown");
const anyEndings = fc.array(fc.tuple(anyEnding, anyEnding), { minLength: 5, maxLength: 5 });
const anyPlan = fc.boolean().map((hasDeductions) => planOf(hasDeductions));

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

test("a journal line that is missing its deduction is rejected", () => {
  const forged = { ...gradeOf({ 0: ["unsafe"] }), deductions: [], earned: 98 };
  expect(planMismatch(forged, PLAN)).toBe("it has 98 points, but its test results imply 88");
});

const PAGE = { style: "", timelineOf: () => undefined };

test("every output that shows the points also mentions the deduction", () => {
  const grade = gradeWith([gradeOf({ 0: ["unsafe"] })]);
  const formats = (["gradescope", "classroom50", "prairielearn", "autolab", "junit", "github-summary"] as const).map(
    (name) => formatGrade(name, grade, CONTEXT),
  );
  const because = describeTestChanges(gradeWith([gradeOf({ 0: ["slow"] })]), grade, Infinity);
  for (const text of [...formats, gradesCsv([grade]), renderStudentPage(grade, PAGE), because.join()])
    expect(text).toContain("which costs 10% of the 98 points that the tests earned");
});

test("a deduction doesn't reveal a withheld seed", () => {
  const plan = planOf(true, Buffer.from("a secret"));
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

test("the sum in words leads from the lab parts to the total", () => {
  const labs = [gradeOf({ 0: ["slow"] }), { ...gradeOf({ 0: ["unsafe"] }), lab: "2b" }];
  expect(sheetLines(gradeWith(labs, { worth: { "2a": 30, "2b": 70 }, lateness: { days: 1, percent: 10 } }))).toEqual([
    "Lab 2A: 98 of 100 points, which count as 29.4 of 30",
    "Lab 2B: 88 of 100 points, which count as 61.6 of 70",
    `  A run broke a safety law in "test 0", which costs 10% of the 98 points that the tests earned.`,
    "  The score of 88.2 is rounded down to whole points.",
    "The submission was 1 day late, which costs 10% of its points. (−9.1)",
    "Total: 81.9 of 100 points",
  ]);
});

test("a test without a verdict makes the total a bound that allows for every deduction", () => {
  expect(sheetOf(gradeWith([gradeOf({ 0: ["unknown"] })]))).toMatchObject({ certainty: "bound", earned: 71 });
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
