/**
 * Classifies a run for scoring: whether it failed, and whether that costs its test or the whole lab part. A seed's own
 * run is the test as written. Its follow-ups are the extra runs (audits and walks) that come after a pass. An unchecked
 * law is an invariant that the original tests of the program's course don't check.
 *
 * An uncaught error counts as a safety violation. Otherwise, a program could gain by throwing just before it loses an
 * entry.
 */
import { UNCHECKED, type Family } from "./families";

/** The fields of a run's outcome that its score depends on. */
export interface ScoredRun {
  token: string;
  verdict: "pass" | "fail" | "unknown" | "not-started";
  breaksSafety?: true | undefined;
  /** Set if the seed's own run passed, and audits or walks followed it. */
  followUps?: number | undefined;
  /** The families of the audits and walks that failed. */
  failedFamilies?: Family[] | undefined;
}

/** Whether the run counts against the program. A run with an `unknown` verdict doesn't. */
export function isFailure({ verdict }: Pick<ScoredRun, "verdict">): boolean {
  return verdict === "fail" || verdict === "not-started";
}

/** Whether a run broke a law that its course doesn't check. For a run without follow-ups, it then broke no other. */
function breaksUnchecked({ failedFamilies }: Pick<ScoredRun, "failedFamilies">): boolean {
  return failedFamilies?.includes(UNCHECKED) ?? false;
}

/** Whether a run, or a test, broke unchecked laws, and no audit or walk failed in another way. */
export function breaksOnlyUnchecked(run: Pick<ScoredRun, "failedFamilies">): boolean {
  return breaksUnchecked(run) && run.failedFamilies?.length === 1;
}

/** Whether a run without follow-ups passed all that its course checks, so that audits and walks can follow it. */
export function passesCheckedLaws(run: ScoredRun): boolean {
  return run.verdict === "pass" || breaksUnchecked(run);
}

/**
 * Whether this is an audit or a walk that failed after the seed's own run passed. An own run that breaks only unchecked
 * laws counts as one.
 */
export function isFailedFollowUp(run: ScoredRun): boolean {
  return isFailure(run) && (run.followUps !== undefined || breaksUnchecked(run));
}

/** Whether the test's own run failed, which makes a failed seed. A failed audit or walk costs the lab part instead. */
export function isOrdinaryFailure(run: ScoredRun): boolean {
  return isFailure(run) && !isFailedFollowUp(run);
}
