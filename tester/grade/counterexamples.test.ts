import { VIOLATION } from "../run/result.fixture";
import { testsToShrink } from "./counterexamples";
import { FAILED_TEST, labWith, UNKNOWN_TEST } from "./grade.fixture";
import type { TestGrade } from "./result";

const SECRET = "3141592653";

function failed(scenario: string, run: string, changes: Partial<TestGrade> = {}, n = 50): TestGrade {
  const failure = { ...FAILED_TEST.failure!, token: `2a/${scenario}/${run}`, violation: { ...VIOLATION, n } };
  return { ...FAILED_TEST, scenario, failure, ...changes };
}

test.each<[string, TestGrade[], string[]]>([
  ["hidden seeds", [failed("a", SECRET), failed("b", SECRET, {}, 9)], ["b", "a"]],
  ["a hidden and a public seed", [failed("a", SECRET), failed("b", "1")], []],
  ["a public seed only in a test without points", [failed("a", SECRET), failed("b", "1", { points: 0 })], ["a"]],
  ["a public seed only in a hidden test", [failed("a", SECRET), failed("b", "1", { hidden: true })], ["a"]],
  ["a hidden test", [failed("a", SECRET, { hidden: true })], []],
  ["a walk", [failed("a", "1+g5.449513v7")], ["a"]],
  ["an audit of seed 1", [failed("a", "1+a14.0-2")], []],
  ["an audit of a later seed", [failed("a", "2+a14.0-2")], ["a"]],
  ["a run that was killed", [failed("a", SECRET, {}, 0)], []],
  ["a run that costs nothing", [failed("a", SECRET, { earned: FAILED_TEST.points })], []],
  ["a lab part without a grade", [failed("a", SECRET), UNKNOWN_TEST], []],
])("the tests to shrink after failures with %s", (_, tests, expected) => {
  expect(testsToShrink(labWith(tests))).toEqual(expected);
});
