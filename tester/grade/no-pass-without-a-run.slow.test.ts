/** For every plan and format, an output says "passed" only if the runs took place and passed. */
import * as fc from "fast-check";
import { FORMAT_NAMES, formatGrade, type FormatContext } from "./formats/formats";
import { VISIBILITIES } from "./formats/gradescope";
import { gradesCsv } from "./formats/grades-csv";
import { gradeWith, labWith, testWith } from "./grade.fixture";
import { forStudents } from "./hidden";
import { renderStudentPage } from "./pages/student-page";
import { planLabs, type LabPlan } from "./plan";
import { playLab, type PlayedEnding } from "./played.fixture";
import { doneSchema, type Grade } from "./result";
import { sheetOf } from "./sheet";

const KEY = Buffer.from("a secret");
const HIDDEN = { visibility: "after_published" } as const;

function contextWith(gradescope: FormatContext["gradescope"]): FormatContext {
  return { gradescope, classroom50: {} as FormatContext["classroom50"], folder: "" };
}

function planOf(hidden: readonly boolean[], seeds: Parameters<typeof planLabs>[1]) {
  const tests = hidden.map((isHidden, i) => ({ lab: "2a", name: `t${i}`, title: `t${i}`, points: 10, isHidden }));
  return planLabs(
    tests.map(({ isHidden, ...test }) => (isHidden ? { ...test, isHidden } : test)),
    seeds,
  )[0];
}

const anyPlan: fc.Arbitrary<LabPlan> = fc
  .tuple(
    fc.array(fc.boolean(), { minLength: 1, maxLength: 3 }),
    fc.record({ count: fc.integer({ min: 1, max: 4 }), key: fc.constantFrom(undefined, KEY) }),
  )
  .map((choices) => planOf(...choices));

const anyVisibility = fc.constantFrom(...VISIBILITIES);
const anyContext = fc
  .tuple(fc.option(anyVisibility, { nil: undefined }), anyVisibility)
  .map(([visibility, hiddenTests]) => contextWith({ ...(visibility && { hidden: { visibility } }), hiddenTests }));

const anyBadEndings = fc.array(fc.constantFrom<PlayedEnding>("slow", "unsafe", "not-started", "unknown", "missing"), {
  minLength: 12,
  maxLength: 12,
});

/** Phrases that contain "passed" but mean that the test didn't pass. */
const DENIALS = /Not passed|nor passed|"passed": false|\b0 of \d+( tests?)? passed/g;

function outputsOf(grade: Grade, context: FormatContext): string[] {
  const page = renderStudentPage(forStudents(grade), {
    style: "",
    timelineOf: () => undefined,
  });
  return [...FORMAT_NAMES.map((name) => formatGrade(name, grade, context)), gradesCsv([grade]), page];
}

test("a program that passes no run is never shown as passed", async () => {
  const anyLateness = fc.constantFrom(undefined, { days: 1, percent: 10 });
  await fc.assert(
    fc.property(anyPlan, anyBadEndings, anyContext, anyLateness, (plan, endings, context, lateness) => {
      const grade = gradeWith([playLab(plan, (test, seed) => endings[test * 4 + seed])], { lateness });
      expect(sheetOf(grade).earned).toBe(0);
      for (const text of outputsOf(grade, context)) expect(text.replace(DENIALS, "")).not.toMatch(/passed|✓/i);
      expect(formatGrade("junit", grade, context)).not.toMatch(/<testcase [^>]*\/>/);
    }),
    { numRuns: 75 },
  );
});

test.each<[PlayedEnding, PlayedEnding, string]>([
  ["pass", "unsafe", "passed"],
  ["slow", "pass", "failed"],
])("if the preview's run ends in %s and the graded one in %s, Gradescope shows at once: %s", (seen, graded, status) => {
  const [preview, labs] = [seen, graded].map((ending) => [
    playLab(planOf([false], { count: 1, key: KEY }), () => ending),
  ]);
  const { tests } = JSON.parse(
    formatGrade("gradescope", gradeWith(labs, { preview }), contextWith({ hidden: HIDDEN })),
  );
  expect(tests.filter(({ visibility }: { visibility: string }) => visibility === "visible")).toMatchObject([
    { status, score: 0 },
  ]);
});

test("a file can't hold a pass without a run", () => {
  const result = labWith([testWith({ seedsPlanned: 0, seedsRun: 0, seedsPassed: 0 })]);
  const { error } = doneSchema.safeParse({ result, cost: { cpuMs: 0, wallMs: 0, attempts: 1 } });
  expect(error?.issues[0].message).toBe("it is marked as passed, but has no runs");
});

test.each<[PlayedEnding[]]>([
  [["slow", "unknown"]],
  [["slow", "missing"]],
  [["audit fails", "unknown"]],
  [["audit fails", "missing"]],
  [["unknown", "slow"]],
])("a test has no verdict if its points depend on a run without one: %j", (endings) => {
  const { tests } = playLab(planOf([false], { count: 2 }), (_, seed) => endings[seed]);
  expect(tests[0].verdict).toBe("unknown");
});
