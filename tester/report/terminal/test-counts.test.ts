import { FAILED_RESULT } from "../../run/result.fixture";
import { UNCHECKED, type Family } from "../../score/families";
import { testCounts } from "./test-counts";

test.each([
  [{}, "a law was broken"],
  [{ edits: "a20.0-1", followUps: 1 }, "an extra run failed"],
])("a test that breaks only an unchecked law counts the same with or without its audits: %j", (fields, term) => {
  const run = { ...FAILED_RESULT.shown!, failedFamilies: [UNCHECKED] as Family[], ...fields };
  expect(testCounts([{ ...FAILED_RESULT, runs: [run] }])).toEqual([term, "1 test passed"]);
});
