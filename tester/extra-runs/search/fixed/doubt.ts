/**
 * Decides whether a counterexample (a short list of steps that reproduces a failure) that passes with the student's new
 * code shows that its bug is gone.
 *
 * The old code must fail it on three seeds. Wherever the old code fails it, the new code must skip no more steps.
 */
import type { RunOutcome } from "../../../run/outcome";

/**
 * Why passing runs don't show a fix. `steps skipped`: the new code has left the counterexample's path. `by luck`: the
 * old code passes it on most seeds too. `none found`: no list repeats the failure, or it is rare and can have none.
 */
export type Doubt = "steps skipped" | "by luck" | "none found";

/** The counterexample on one seed, with the old code and the new. */
export interface PlayedTwice {
  old: RunOutcome;
  now: RunOutcome;
}

/** A list that fails on fewer seeds depends on the timeouts that the servers draw, so any edit may make it pass. */
const FAILING_SEEDS_MIN = 3;

export function findDoubt(played: readonly PlayedTwice[]): Doubt | undefined {
  const failedBefore = played.filter(({ old }) => old.verdict === "fail");
  if (failedBefore.some(({ old, now }) => (now.skippedSteps ?? 0) > (old.skippedSteps ?? 0))) return "steps skipped";
  return failedBefore.length < FAILING_SEEDS_MIN ? "by luck" : undefined;
}
