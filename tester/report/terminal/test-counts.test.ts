import { FAILED_RESULT, resultWith } from "../../run/result.fixture";
import { UNCHECKED, type Family } from "../../score/families";
import { formatPassedCount, testCounts } from "./test-counts";

test.each([
  [{}, "a law was broken"],
  [{ edits: "a20.0-1", followUps: 1 }, "an extra run failed"],
])("a test that breaks only an unchecked law counts the same with or without its audits: %j", (fields, term) => {
  const run = { ...FAILED_RESULT.shown!, failedFamilies: [UNCHECKED] as Family[], ...fields };
  expect(testCounts([{ ...FAILED_RESULT, runs: [run] }])).toEqual([term, "1 test passed"]);
});

const EXTRA_RUN = { ...FAILED_RESULT.shown!, edits: "a20.0-1", followUps: 1 };

test("a test whose extra run reaches a todo has neither failed nor passed", () => {
  const verdict = "not-started";
  const tests = [resultWith([{ ...EXTRA_RUN, verdict }], { verdict })];
  expect(testCounts(tests)).toEqual(["0 tests passed", "1 not started"]);
});

test("the count on its own agrees with the summary's", () => {
  const tests = [resultWith([EXTRA_RUN], { verdict: "fail" })];
  expect(testCounts(tests)).toEqual(["an extra run failed", "1 test passed"]);
  expect(formatPassedCount(tests, 2)).toBe("1 of 2 tests passed, but an extra run failed");
});
