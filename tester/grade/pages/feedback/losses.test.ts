import {
  FAILED_TEST,
  FULL_GRADE,
  gradeWith,
  labWith,
  REJECTED_LAB,
  testWith,
  THREW_TEST,
  UNKNOWN_TEST,
} from "../../grade.fixture";
import { withHandGrades } from "../../hand-graded";
import type { Grade } from "../../result";
import { forStudents } from "../../hidden";
import { renderStudentPage } from "../student-page";
import { visibleLines } from "./visible-text.fixture";

const pageOf = (grade: Grade): string =>
  renderStudentPage(forStudents(grade), { style: "", timelineOf: () => undefined });
const linesOf = (grade: Grade): string[] => visibleLines(pageOf(grade));
/** Returns the first line of each card, which has the cost. */
const costsOf = (grade: Grade): string[] => linesOf(grade).filter((line) => /^✕ [^|]*$/.test(line));

const DEDUCTION = {
  name: "lost messages",
  points: 8,
  reason: "Two audits failed.",
  tests: ["lone-server", "re-election"],
};
const DEDUCTED = labWith([testWith({ points: 60, earned: 60 }), FAILED_TEST, THREW_TEST], {
  earned: 52,
  deductions: [DEDUCTION],
});
const NOT_RUN = labWith([], { lab: "2c", status: "not-run", points: 100, because: "Lab 2B failed." });

test("a simple grade has no weights, no subtotal and no deductions", () => {
  expect(linesOf(FULL_GRADE).filter((line) => line.includes("|"))).toEqual([
    "Item | Why | From | Points",
    "Possible in Lab 2A | 1 test | | 20",
    "Score in Lab 2A | | | 20",
    "Test | Seeds | Lab part | Points",
    "✓initial election passed | all 100 passed | Lab 2A | 20 of 20",
  ]);
});

test("failures are sorted across lab parts by their cost in the total", () => {
  const labs = [DEDUCTED, labWith([FAILED_TEST], { lab: "2b" }), NOT_RUN, REJECTED_LAB, { ...REJECTED_LAB, lab: "3b" }];
  expect(costsOf(gradeWith(labs, { worth: { "2a": 30, "2b": 70, "2c": 7, "3a": 5, "3b": 5 } }))).toEqual([
    "✕ Failure 1 in “re-election” of Lab 2B costs 21 points",
    "✕ Mistake 2 costs 10 points",
    "✕ Failure 3 in “re-election” of Lab 2A costs 9 points",
    "✕ Failure 4 costs 7 points",
    "✕ Failure 5 in “a cluster of one” of Lab 2A costs 5.4 points",
  ]);
});

test("a deduction links to all its causes, and is counted with the first", () => {
  const grade = gradeWith([DEDUCTED]);
  expect(linesOf(grade)).toContain("Lost messages | Two audits failed. | Failure 2, Failure 1 | −8");
  expect(costsOf(grade)[1]).toBe("✕ Failure 2 in “a cluster of one” costs 18 points");
});

test("a test with 0 points costs nothing, whether it fails alone or with a test that counts", () => {
  const dropped = { ...FAILED_TEST, scenario: "dropped", title: "dropped", points: 0 };
  const alone = gradeWith([labWith([dropped, THREW_TEST])]);
  expect(costsOf(alone).at(-1)).toBe("✕ Failure 2 in “dropped” worth 0 points, so it costs nothing");
  expect(pageOf(gradeWith([labWith([dropped, FAILED_TEST])]))).toContain(
    "dropped (worth 0 points, so it costs nothing)",
  );
});

test("while a test has no verdict, it costs nothing, and the other costs and the sums are bounds", () => {
  const grade = gradeWith([labWith([testWith(), FAILED_TEST, UNKNOWN_TEST], { atLeast: 15 })]);
  expect(costsOf(grade)).toEqual(["✕ Failure 1 in “re-election” costs at least 30 points"]);
  expect(linesOf(grade)).toContain("Score in Lab 2A | | | at least 15");
});

test("a submission that was graded by hand has no failures", () => {
  const labs = [labWith([], { status: "fault", points: 100, isOpen: true, because: "Choose one." })];
  const open = gradeWith(labs, { adjustments: [{ kind: "total", points: 70, reason: "" }] });
  expect(linesOf(withHandGrades({ format: "raftlab/grades/1", grades: [open] }).grades[0]).slice(3, -3)).toEqual([
    "How the points add up",
    "Item | Why | From | Points",
    "Lab 2A | graded by hand: 0 of 100 | | 0",
    "Adjustment | The instructor set the total to 70 points. | | +70",
    "Total | | | 70",
  ]);
});

test("every link within the page has exactly one target", () => {
  const twin = { ...FAILED_TEST, scenario: "twin" };
  const labs = [
    DEDUCTED,
    labWith([FAILED_TEST, twin, UNKNOWN_TEST], { lab: "2b" }),
    NOT_RUN,
    { ...NOT_RUN, lab: "2d" },
  ];
  const page = pageOf(gradeWith(labs));
  const targets = [...page.matchAll(/href="#(.*?)"/g)].map(([, id]) => page.split(` id="${id}"`).length - 1);
  expect(new Set(targets)).toEqual(new Set([1]));
});

test("rounding is a row of the table, below the mistake", () => {
  const deductions = [{ name: "rounding", points: 0.5, reason: "The score is rounded down.", tests: [] }];
  const lab = labWith([testWith({ points: 60.5, earned: 60.5 }), FAILED_TEST], { earned: 60, deductions });
  const grade = gradeWith([lab]);
  expect(costsOf(grade)).toHaveLength(1);
  expect(linesOf(grade).join("\n")).toMatch(/^✕ Failure 1[^]*^Rounding \| The score is rounded down. \| \| −0.50$/m);
});
