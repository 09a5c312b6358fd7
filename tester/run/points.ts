/**
 * Converts runs into points. A test earns its points if its own runs pass. A lab part's score is limited to the safety cap if any
 * run violates a safety law, or if an audit or a walk fails.
 */
import type { RunOutcome } from "./outcome";

/** The run that caused a lab part's score to be capped, and why. */
export interface CappingRun {
  token: string;
  because: "safety" | "follow-up";
}

/** Whether the run counts against the program. A run with an `unknown` verdict doesn't. */
export function isFailure({ verdict }: Pick<RunOutcome, "verdict">): boolean {
  return verdict === "fail" || verdict === "not-started";
}

/** Whether this is an audit or a walk that failed after the seed's own run passed. */
export function isFailedFollowUp(run: RunOutcome): boolean {
  return isFailure(run) && run.followUps !== undefined;
}

/** Returns the test's first run that caps the lab part's score. A test worth no points never caps it. */
export function cappingRunOf({
  points,
  runs,
}: {
  points: number;
  runs: readonly RunOutcome[];
}): CappingRun | undefined {
  const run = points === 0 ? undefined : runs.find((each) => each.breaksSafety ?? isFailedFollowUp(each));
  return run && { token: run.token, because: run.breaksSafety ? "safety" : "follow-up" };
}

interface Scored {
  points: number;
  earned: number;
  cappedBy?: CappingRun | undefined;
}

type Judged = Scored & Pick<RunOutcome, "verdict">;

/** The score of a lab part, or of the subset of its tests that ran. */
export interface PartScore {
  points: number;
  earned: number;
  /** The maximum score that the part can earn. Absent if the score isn't capped. */
  cap?: number;
}

/** Returns how many of `points` a capped lab part can earn. `safetyCap` is a percentage. */
export function capOf(points: number, safetyCap = 100): number {
  return Math.floor((points * safetyCap) / 100);
}

/**
 * Adds up the tests of one lab part.
 * @param safetyCap a percentage of these tests' points, so that it also works for a subset; undefined for no cap
 */
export function scoreOf(tests: readonly Scored[], safetyCap: number | undefined): PartScore {
  const points = tests.reduce((sum, test) => sum + test.points, 0);
  const earned = tests.reduce((sum, test) => sum + test.earned, 0);
  if (safetyCap === undefined || tests.every(({ cappedBy }) => cappedBy === undefined)) return { points, earned };
  const cap = capOf(points, safetyCap);
  return { points, earned: Math.min(earned, cap), cap };
}

/**
 * Returns the points that a lab part is sure to earn, given the tests that have run. The others might still cap it.
 * @param total the points of all its tests
 */
export function leastScoreOf(tests: readonly Scored[], total: number, safetyCap: number | undefined): number {
  return Math.min(scoreOf(tests, undefined).earned, capOf(total, safetyCap));
}

/** Whether no further audit can change a lab part's score: it is capped already, or has lost enough to be below the cap. */
export function isCapSettled(tests: readonly Judged[], safetyCap: number): boolean {
  const { points, earned } = scoreOf(tests.filter(isFailure), undefined);
  return tests.some(({ cappedBy }) => cappedBy !== undefined) || points - earned >= 100 - safetyCap;
}

/** Whether a lab part's score is final. A test with points but no verdict lacks only its audits, which might cap the score. */
export function isScoreExact(tests: readonly Judged[], safetyCap: number | undefined): boolean {
  const isSettled = isCapSettled(tests, safetyCap ?? 100);
  return tests.every(({ verdict, earned }) => verdict !== "unknown" || (earned > 0 && isSettled));
}

const CAPPED_BECAUSE: Readonly<Record<CappingRun["because"], string>> = {
  safety: "a run broke a safety law",
  "follow-up": "an audit or a run with random faults failed",
};

export function whyCapped({ because }: Pick<CappingRun, "because">): string {
  return CAPPED_BECAUSE[because];
}
