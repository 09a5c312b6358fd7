/** Orders failures by how easy they are to fix, for the terminal and for a student's page alike. */
import type { Failure } from "./run-report";

/**
 * How much a report says about a failure, from the least to the most: only the law that was violated, a clue, or the
 * cause. A cause is a rule that was certainly broken, or a line that threw.
 */
export const CLARITIES = ["law", "clue", "cause"] as const;
export type Clarity = (typeof CLARITIES)[number];

export function clarityOf(failure: Failure | undefined): Clarity {
  if (failure === undefined) return "law";
  const { violation, origin, storm, facts } = failure;
  if (origin?.isCertain === true || violation.frames.length > 0) return "cause";
  return (origin ?? storm ?? facts.at(0)) === undefined ? "law" : "clue";
}

/**
 * What makes a failure easy or hard to fix, the most important trait first. The optional fields matter only in a grade.
 */
export interface FailureTraits {
  hasNoPoints?: boolean;
  cannotReplay?: boolean;
  /**
   * Set if the failure came from a run that the tester added, with new faults, after the test's own run had passed. A
   * test's own run that breaks only laws that the course doesn't check may count as one too.
   */
  isExtraRun: boolean;
  /**
   * Set if the run's seed isn't 1. A failure on seed 1 is preferred, because the student's terminal runs that seed
   * first.
   */
  isLaterSeed?: boolean;
  /** Set if the submission's own error, such as an uncaught exception, ended the run. */
  isOwnError: boolean;
  clarity: Clarity;
  isLong?: boolean;
}

/** Returns a sort key, to be compared item by item. A smaller number means an easier failure. */
function drawbacksOf(traits: FailureTraits): number[] {
  const { hasNoPoints, cannotReplay, isExtraRun, isLaterSeed, isOwnError, clarity, isLong } = traits;
  const drawbacks = [
    hasNoPoints,
    cannotReplay,
    isExtraRun,
    isLaterSeed,
    !isOwnError,
    -CLARITIES.indexOf(clarity),
    isLong,
  ];
  return drawbacks.map((each) => Number(each ?? 0));
}

export function byEaseOfFixing(a: FailureTraits, b: FailureTraits): number {
  const drawbacksOfB = drawbacksOf(b);
  const differences = drawbacksOf(a).map((each, i) => each - drawbacksOfB[i]);
  return differences.find((each) => each !== 0) ?? 0;
}
