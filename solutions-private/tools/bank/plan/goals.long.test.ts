/**
 * Tests must reach their goals with every correct design in the bank. Otherwise a buggy program with that design could
 * pass.
 */
import { correctEntries, countGoals, GOALS_TARGET } from "./goals";
import { mapEntries } from "./graded-runs";

// `npm run tools -- goals` takes all designs.
test("the tests reach their goals with the reference", async () => {
  const [design] = correctEntries();
  const tests = design.tests.filter(({ goals = [] }) => goals.some((each) => typeof each !== "string"));
  const [{ goals, missed, problems }] = await mapEntries([{ ...design, tests }], 1, (entry, run) =>
    countGoals(entry, run, {}),
  );
  expect(problems).toEqual([]);
  expect(goals).toBeGreaterThan(0);
  expect(missed.slice(Math.floor((1 - GOALS_TARGET) * goals))).toEqual([]);
});
