import { FAULT_LAB, gradeOf, labWith, testWith } from "../grade.fixture";
import { noListener } from "../listener";
import { reportGrades } from "./grades-file";

test("the command suggests a retry only where it can help", () => {
  const lines: string[] = [];
  const grades = [gradeOf("ada", [FAULT_LAB]), gradeOf("bob", [{ ...FAULT_LAB, isUnsupported: true }])];
  reportGrades(grades, "grades", { ...noListener, result: (each) => void lines.push(each) });
  expect(lines[0]).toMatch(/^0 submissions graded/);
  expect(lines.slice(1)).toEqual([
    "ada has no grade yet. Run the same command again to retry.",
    "bob has no grade: raftlab can't test Lab 2C in this submission. Grading again won't help. grades.csv has the reason. To grade a submission by hand, enter its total in adjustments.csv. To drop the lab part for the whole class, leave it out of --labs.",
  ]);
});

test("the command says why a test has no verdict", () => {
  const lines: string[] = [];
  const grade = gradeOf("ada", [labWith([testWith({ verdict: "unknown", earned: 0, reason: "A law threw." })])]);
  reportGrades([grade], "grades", { ...noListener, result: (each) => void lines.push(each) });
  expect(lines[1]).toMatch(/^ada has no grade yet\..*A law threw\.$/);
});
