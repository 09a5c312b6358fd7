import { labWith, testWith } from "../grade.fixture";
import type { LabPlan } from "../plan";
import type { LabGrade, TestGrade } from "../result";
import { planMismatch } from "./journal";

const A = { lab: "2b", name: "a", title: "a", points: 20, seeds: [1, 2] };
const PLAN: LabPlan = { lab: "2b", hasDeductions: true, tests: [A, { ...A, name: "b", isHidden: true }] };
const OPEN = testWith({ scenario: "a", seedsPlanned: 2, seedsRun: 2, seedsPassed: 2 });
const HIDDEN: TestGrade = { ...OPEN, scenario: "b", hidden: true };
const GRADE = labWith([OPEN, HIDDEN], { lab: "2b" });

const changeHiddenTest = (changes: Partial<TestGrade>): LabGrade =>
  labWith([OPEN, { ...HIDDEN, ...changes }], { lab: "2b", points: 40 });
const UNSAFE = changeHiddenTest({ cappedBy: { token: "t", because: "safety" } });

test("a result that follows from the plan is accepted", () => {
  const results: LabGrade[] = [
    GRADE,
    { ...UNSAFE, earned: 36 },
    { ...GRADE, status: "fault", tests: [] },
    { ...GRADE, status: "rejected", tests: [] },
    changeHiddenTest({ note: "It depends on the machine.", earned: 0 }),
    changeHiddenTest({ seedsRun: 1, seedsPassed: 0, earned: 0 }),
    changeHiddenTest({ seedsPassed: 1, earned: 10 }),
  ];
  for (const result of results) expect(planMismatch(result, PLAN)).toBeUndefined();
});

test.each<[string, Partial<LabGrade>]>([
  ["lab 2a instead of 2b", { lab: "2a" }],
  ["lab 2c instead of 2b", { lab: "2c" }],
  ["39 points instead of 40", { points: 39 }],
  ["41 points instead of 40", { points: 41, status: "rejected" }],
  ["there is no test 2b/c", changeHiddenTest({ scenario: "c" })],
  ["tests are missing", { tests: [OPEN] }],
  ["tests are missing", { tests: [OPEN, HIDDEN, OPEN] }],
  ["2b/a: it shouldn't be marked as hidden", changeHiddenTest({ scenario: "a" })],
  ["2b/b: it should be marked as hidden", { tests: [{ ...OPEN, scenario: "b" }, OPEN] }],
  ["19 points instead of 20", changeHiddenTest({ points: 19 })],
  ["21 points instead of 20", changeHiddenTest({ points: 21 })],
  ["1 seeds instead of 2", changeHiddenTest({ seedsPlanned: 1 })],
  ["3 seeds instead of 2", changeHiddenTest({ seedsPlanned: 3 })],
  ["its 19 points don't match", changeHiddenTest({ earned: 19 })],
  ["it has 40 points, but its test results imply 36", UNSAFE],
])("a result is refused: %s (%#)", (mismatch, changes) => {
  expect(planMismatch({ ...GRADE, ...changes }, PLAN)).toContain(mismatch);
});
