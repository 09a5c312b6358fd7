import { FAILED_TEST } from "../../grade.fixture";
import { seedsInWords } from "./all-tests";

test("seeds that didn't run count as failed only once the test has a verdict", () => {
  const short = { ...FAILED_TEST, earned: 0.4, seedsPlanned: 20, seedsRun: 3, seedsPassed: 2 };
  expect([seedsInWords(short), seedsInWords({ ...short, verdict: "unknown" })]).toEqual([
    "2 of 20 passed; the 17 that didn't run count as failed",
    "2 of 20 passed",
  ]);
});
