import { gradeWith, labWith, LOST_TEST, testWith } from "../grade.fixture";
import { gradesCsv } from "./grades-csv";
import type { Grade } from "../result";
import { FORMAT_NAMES, formatGrade, type FormatContext, type FormatName } from "./formats";
import { labScores } from "./autolab";
import { sheetOf } from "../sheet";

/** Two lab parts, which score 20/40 and 20/20. */
const TESTED = gradeWith([labWith([testWith(), LOST_TEST]), labWith([testWith()], { lab: "2b" })]);
const LATE: Grade = { ...TESTED, lateness: { days: 1, percent: 10 } };
const REASON = "no report <b>";

function addAdjustment(grade: Grade, kind: "add" | "total", points: number): Grade {
  return { ...grade, adjustments: [{ kind, points, reason: REASON }], notes: [REASON] };
}

test.each([
  ["nothing", TESTED, [20, 20]],
  ["a late penalty", LATE, [18, 18]],
  ["an addition", addAdjustment(TESTED, "add", 5), [25, 20]],
  ["an addition after a late penalty", addAdjustment(LATE, "add", 5), [21, 20]],
  ["a deduction of more than there is", addAdjustment(TESTED, "add", -70), [0, 0]],
  ["a total", addAdjustment(LATE, "total", 10.01), [5.01, 5]],
  ["a bonus", addAdjustment(TESTED, "total", 66), [44, 22]],
  ["an addition to a part that counts half", addAdjustment({ ...TESTED, worth: { "2a": 50 } }, "add", 5), [15, 20]],
])("%s is distributed among the lab parts", (_, grade, scores) => expect(labScores(sheetOf(grade))).toEqual(scores));

describe("a total of 33 after a late penalty and an adjustment", () => {
  const grade = addAdjustment(LATE, "add", -3);
  const context = { gradescope: {}, classroom50: {}, folder: "" } as FormatContext;
  const read = (name: FormatName, more = {}): Record<string, unknown> =>
    JSON.parse(formatGrade(name, grade, { ...context, ...more })) as Record<string, unknown>;

  test.each(FORMAT_NAMES)("%s includes the reason", (name) =>
    expect(formatGrade(name, grade, context)).toContain("no report"),
  );

  test("is the score on every platform", () => {
    expect(read("gradescope").score).toBe(33);
    expect(read("classroom50")).toMatchObject({ score: 33, "max-score": 60 });
    expect(read("prairielearn").score).toBe(33 / 60);
    expect(formatGrade("autolab", grade, context)).toContain('{"scores":{"2a":16.5,"2b":16.5}}\n');
    expect(formatGrade("github-summary", grade, context)).toContain("33 of 60 points");
    const split = read("gradescope", { gradescope: { hidden: { visibility: "after_published" } } });
    expect((split.tests as { score?: number }[]).reduce((sum, { score = 0 }) => sum + score, 0)).toBe(33);
  });

  test("appears in grades.csv, where a reason can't act as a formula", () => {
    const csv = gradesCsv([{ ...grade, adjustments: [{ kind: "add", points: -3, reason: "=1+1" }] }, TESTED]);
    expect(csv).toMatch(/,hash,adjustment,adjusted because\nada,1,graded,33,60,.*,-3,'=1\+1\nada,,graded,40,.*,,\n$/);
  });
});
