/** Helpers for a run that plays a counterexample, an explicit list of steps, instead of a test's script. */
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { RunOutcome } from "../../run/outcome";

/** Whether the run played a list of steps. The list may come from the run's token, or from a student's own test. */
export function isStepListRun({ skippedSteps }: RunOutcome): boolean {
  // Only such a run counts the steps that it skipped, even if the count is 0.
  return skippedSteps !== undefined;
}

/** Returns a warning about a pass in which steps were skipped, or nothing. */
export function describeSkippedSteps(run: RunOutcome | undefined): Shown[] {
  if (!run?.skippedSteps) return [];
  const steps = counted(run.skippedSteps, "step");
  return [line`  The tester skipped ${steps} that didn't apply, so this proves little.`];
}
