/** Says what the outcome of a run shows about its list of steps. */
import { counted } from "../../base/text/counted";
import { line, type Shown } from "../../base/text/shown";
import type { RunOutcome } from "../../run/outcome";

/** The list may come from the token, or from a student's own test. */
export function isListed({ skippedSteps }: RunOutcome): boolean {
  return skippedSteps !== undefined;
}

/** Returns a warning about a pass in which steps were skipped, or nothing. */
export function skippedNote(run: RunOutcome | undefined): Shown[] {
  if (!run?.skippedSteps) return [];
  const steps = counted(run.skippedSteps, "step");
  return [line`  The tester skipped ${steps} that didn't apply, so this proves little.`];
}
