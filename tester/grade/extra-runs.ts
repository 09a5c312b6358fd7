/**
 * The wording that pages and platforms use for a failed extra run. An extra run is an audit, which replays a passing
 * run and then injects new faults, or a walk, which has random faults from the start.
 */
import { parseToken } from "../course/token";
import { findSituation } from "../engine/trace/edit";
import { WALKS } from "../score/families";
import { breaksOnlyUnchecked } from "../score/run";
import { familyOfFailure } from "./hidden";
import type { TestGrade } from "./result";
import { keepsPoints } from "./sheet";

export const EXTRA_RUN_EXPLANATION = "After a test's own run passes, the tester plays extra runs with other faults.";

/** Returns the name of a failed extra run, or undefined if the test's own run failed. */
export function extraRunName(test: TestGrade): string | undefined {
  if (test.failure === undefined) return undefined;
  const family = familyOfFailure(test.failure);
  // The failure names no kind of extra run. If the test still keeps its points, an extra run must have failed, unless
  // the test broke only laws that the course's own tests don't check.
  if (family === undefined) return keepsPoints(test) && !breaksOnlyUnchecked(test) ? "an extra run" : undefined;
  if (findSituation(parseToken(test.failure.token)?.edits ?? "")) return "an extra run with a lasting fault";
  return family === WALKS ? "an extra run with random faults" : `an extra run after "${test.title}"`;
}
