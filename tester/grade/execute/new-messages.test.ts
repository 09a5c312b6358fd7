import { labWith, testWith } from "../grade.fixture";
import { scheduleOf } from "../plan";
import type { TestGrade } from "../result";
import { planFailingRuns } from "./reuse";

test("only the failing seed is repeated, even in a test that runs until its goals", () => {
  const schedule = { seeds: [1], retries: [2, 3] };
  const planned = { lab: "2b", name: "a", title: "a", points: 20, seeds: [1, 2, 3], schedule };
  const failure = { token: "2b/a/3", violation: { n: 9 } } as TestGrade["failure"];
  const result = labWith([testWith({ scenario: "a", failure })]);
  const { tests } = planFailingRuns(result, { lab: "2b", hasDeductions: true, tests: [planned] });
  expect(tests.map(scheduleOf)).toEqual([{ seeds: [3] }]);
});
