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
import { studentPage } from "../student-page";
import { visibleLines } from "./visible-text.fixture";

const pageOf = (grade: Grade): string =>
  studentPage(grade, { style: "", showHidden: false, timelineOf: () => undefined });
const linesOf = (grade: Grade): string[] => visibleLines(pageOf(grade));
/** Returns each heading of a failure with the line below it, which has the cost. */
const costsOf = (grade: Grade): string[] =>
  linesOf(grade).flatMap((line, i, all) => (/^[✕?] [^|]*$/.test(line) ? [`${line}: ${all[i + 1]}`] : []));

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
    "lab part | | points |",
    "Lab 2A 1 of 1 test passed | 20 | of 20",
    "test | seeds | points |",
    "✓passed initial election | all 100 passed | 20 | of 20",
    "Score | 20 | of 20",
  ]);
});

test("failures are sorted across lab parts by their cost in the total", () => {
  const labs = [DEDUCTED, labWith([FAILED_TEST], { lab: "2b" }), NOT_RUN, REJECTED_LAB, { ...REJECTED_LAB, lab: "3b" }];
  expect(costsOf(gradeWith(labs, { worth: { "2a": 30, "2b": 70, "2c": 7, "3a": 5, "3b": 5 } }))).toEqual([
    "✕ re-election 2b/re-election, failed: costs 21 points",
    "✕ Labs 3A and 3B were rejected: costs 10 points",
    "✕ re-election 2a/re-election, failed: costs 9 points",
    "✕ Lab 2C was not run: costs 7 points",
    "✕ a cluster of one 2a/lone-server, failed: costs 5.4 points",
  ]);
});

test("a deduction is counted with its first cause, and the other causes point to it", () => {
  expect(linesOf(gradeWith([DEDUCTED], { worth: { "2a": 30 } }))).toEqual(
    expect.arrayContaining([
      "Cost: (10 for the test + 8 for “lost messages”) × the weight 0.3.",
      "Cost: 30 for the test × the weight 0.3. This failure also causes “lost messages”, which is counted once, with a cluster of one.",
    ]),
  );
});

test("a deduction that names no test has its own cost", () => {
  const lab = { ...DEDUCTED, deductions: [{ ...DEDUCTION, tests: [] }] };
  expect(costsOf(gradeWith([lab]))).toContain("✕ Lab 2A: lost messages: costs 8 points");
});

test("a test with 0 points costs nothing, whether it fails alone or with a test that counts", () => {
  const dropped = { ...FAILED_TEST, scenario: "dropped", title: "dropped", points: 0 };
  const alone = gradeWith([labWith([dropped, THREW_TEST])]);
  expect(costsOf(alone).at(-1)).toBe("✕ dropped 2a/dropped, failed: costs nothing");
  expect(linesOf(alone)).toContain("This test is worth 0 points.");
  expect(pageOf(gradeWith([labWith([dropped, FAILED_TEST])]))).toContain(
    "dropped (worth 0 points, so it costs nothing)",
  );
});

test("while a test has no verdict, it costs nothing, and the other costs and the sums are bounds", () => {
  const grade = gradeWith([labWith([testWith(), FAILED_TEST, UNKNOWN_TEST], { atLeast: 15 })]);
  expect(costsOf(grade)).toEqual(["✕ re-election 2a/re-election, failed: costs at least 30 points"]);
  expect(linesOf(grade)).toContain("Score | at least 15 | of 90");
});

test("a submission that was graded by hand has no failures", () => {
  const labs = [labWith([], { status: "fault", points: 100, isOpen: true, because: "Choose one." })];
  const open = gradeWith(labs, { adjustments: [{ kind: "total", points: 70, reason: "" }] });
  expect(linesOf(withHandGrades({ format: "raftlab/grades/1", grades: [open] }).grades[0]).slice(2, -3)).toEqual([
    "Lab 2A graded by hand | 0 | of 100",
    "The instructor set the total to 70 points. | +70 |",
    "Total | 70 | of 100",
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

test("rounding is mentioned, but isn't listed as a failure", () => {
  const deductions = [{ name: "rounding", points: 0.5, reason: "The score is rounded down.", tests: [] }];
  const lab = labWith([testWith({ points: 60.5, earned: 60.5 }), FAILED_TEST], { earned: 60, deductions });
  const grade = gradeWith([lab]);
  expect(costsOf(grade)).toHaveLength(1);
  expect(linesOf(grade)).toContain("Rounding down costs 0.5 points.");
});
