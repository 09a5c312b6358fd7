/**
 * Decides from a test's runs so far whether it needs another seed: a retry, if no run has reached one of the test's
 * goals. The answer doesn't depend on timing or on other tests.
 */
import type { SeedSchedule } from "../../course/tiers";
import { missedGoals, type GoalResult } from "../../laws/goals/goal";
import type { RunOutcome } from "../outcome";
import { COMPLETION_MARK } from "../scenario-error";

type Goals = Pick<RunOutcome, "goals" | "auditGoals" | "marks">;

/**
 * Returns the results of a test's own goals. A run that ended early skipped its last demands, so it has reached none.
 */
function ownGoals({ goals = [], marks = [] }: Goals): GoalResult[] {
  const isComplete = marks.every(({ name }) => name !== COMPLETION_MARK);
  const all = [...goals, { name: COMPLETION_MARK, isReached: true }];
  return all.map(({ name, isReached }) => ({ name, isReached: isReached && isComplete }));
}

/** Whether the test itself has a goal that none of these runs reached. Its audits do their own retrying. */
export function hasOpenGoal(runs: readonly Goals[]): boolean {
  return missedGoals(runs.flatMap(ownGoals)).length > 0;
}

/** Returns the goals of a test and of its audits that none of these runs reached. */
export function findUnreachedGoals(runs: readonly Goals[]): string[] {
  return missedGoals(runs.flatMap((run) => [...ownGoals(run), ...(run.auditGoals ?? [])]));
}

/**
 * Returns the seed of the next run, or undefined if the test is over.
 *
 * @param runs the outcomes of all of `schedule.seeds`, and of the seeds that this function has returned
 * @param isLost whether a run has cost the test its points
 */
export function nextSeed(
  { seeds, retries = [] }: SeedSchedule,
  runs: readonly RunOutcome[],
  isLost: boolean,
): number | undefined {
  if (isLost || runs.at(-1)!.verdict === "unknown") return undefined;
  // Only the last planned seed and the retries so far count toward the goals.
  const runsForGoals = runs.slice(seeds.length - 1);
  return hasOpenGoal(runsForGoals) ? retries.at(runsForGoals.length - 1) : undefined;
}
