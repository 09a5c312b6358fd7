import { FAILED_TEST, gradeOf, labWith, LOST_TEST, testWith } from "../grade.fixture";
import type { LabGrade } from "../result";
import { describeTestChanges } from "./test-changes";

const PASSED = labWith([testWith()]);
const { token, violation } = FAILED_TEST.failure!;
const WARNED = testWith({ scenario: FAILED_TEST.scenario, warnings: [{ law: violation.law, token, text: "" }] });

const changesOf = (before: LabGrade[], after: LabGrade[], testsMax = Infinity): string[] =>
  describeTestChanges(gradeOf("ada", before), gradeOf("ada", after), testsMax);

test.each<[LabGrade, LabGrade, string]>([
  [
    PASSED,
    labWith([{ ...LOST_TEST, scenario: "initial-election" }]),
    "2a/initial-election changed from pass with 20 points to fail with 0.",
  ],
  [
    PASSED,
    labWith([], { status: "rejected", because: "The code has errors." }),
    "Lab 2A was graded and is now rejected (The code has errors).",
  ],
  [
    labWith([testWith({ verdict: "fail" })], { earned: 19 }),
    PASSED,
    "2a/initial-election changed from fail to pass, but earns the same points.",
  ],
  [labWith([FAILED_TEST]), labWith([WARNED]), " to only a warning "],
  [PASSED, labWith([testWith({ points: 24, earned: 24 })]), "It was worth 20 points and is now worth 24."],
  [
    labWith([testWith(), testWith({ scenario: "heartbeats", points: 5, earned: 5 })]),
    PASSED,
    "2a/heartbeats was removed. It had earned 5 points.",
  ],
])("change %# is explained", (before, after, words) => {
  expect(changesOf([before], [after]).join(" ")).toContain(words);
});

test("a new loss comes before points that moved between tests", () => {
  const before = labWith([testWith({ points: 24, earned: 24 })]);
  expect(changesOf([before], [labWith([testWith(), LOST_TEST])], 1)).toEqual([
    `2a/${LOST_TEST.scenario} is a new test: fail.`,
    "1 more test changed.",
  ]);
});

test("a lab part that is left out is named", () => {
  expect(changesOf([PASSED, { ...PASSED, lab: "2b" }], [PASSED])).toEqual(["Lab 2B is no longer graded."]);
});
