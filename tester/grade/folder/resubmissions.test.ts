/** Tests what class/regrades.slow.test.ts doesn't generate: several rows, open submissions, and the class report. */
import { FAULT_LAB, gradeWith, labWith, testWith } from "../grade.fixture";
import { withHandGrades } from "../hand-graded";
import { attentionSection } from "../pages/sections/attention-section";
import { nextSection } from "../pages/sections/next-section";
import type { Grade, GradesFile } from "../result";
import { hasOutdatedAdjustment, markOutdated } from "./resubmissions";

const TOTAL = { kind: "total", points: 1, reason: "By hand" } as const;
const BONUS = { ...TOTAL, kind: "add" } as const;
const OPEN = { labs: [{ ...FAULT_LAB, isOpen: true as const }] };

function fileWith(changes: Partial<Grade>, entries = ["ada"]): GradesFile {
  const grades = [gradeWith([labWith([testWith()])], { adjustments: [TOTAL], ...changes })];
  const ledger = entries.map((entry) => ({ entry, state: "graded" as const, submission: "ada", reason: "" }));
  return withHandGrades({ format: "raftlab/grades/1", grades, ledger });
}

test.each([
  ["an identical upload", fileWith({}), fileWith({}, ["ada", "ada.zip"]), false],
  ["a rival of the same files", fileWith({}), fileWith(OPEN), true],
  ["the same unreadable upload", fileWith(OPEN), fileWith(OPEN), false],
  ["another unreadable upload", fileWith(OPEN), fileWith(OPEN, ["ada", "ada.rar"]), true],
  [
    "the return of its files",
    fileWith({ adjustments: [{ ...TOTAL, madeFor: "b" }] }),
    fileWith({ submissionHash: "b" }),
    false,
  ],
])("whether a total is outdated after %s", (_, before, after, isOutdated) => {
  expect(hasOutdatedAdjustment(markOutdated(after, [before]).grades[0])).toBe(isOutdated);
});

test("a new row doesn't confirm an old one, and the class report doesn't advise publishing", () => {
  const adjustments = [BONUS, { ...BONUS, reason: "New" }];
  const { grades } = markOutdated(fileWith({ submissionHash: "b", adjustments }), [fileWith({ adjustments: [BONUS] })]);
  expect(grades[0].adjustments?.map(({ madeFor }) => madeFor)).toEqual(["c0ffee", undefined]);
  expect(attentionSection(grades, [])).toContain("Adjusted for earlier files: 1");
  expect(nextSection(grades, {})).toMatch(/Review the adjustments[^]*Grade again/);
});
