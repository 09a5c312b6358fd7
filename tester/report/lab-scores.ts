/** Scores the lab parts of a student's test run by the course's rules. */
import { sumBy } from "../base/sum";
import { hasDeductions, hiddenTestPoints } from "../course/registry";
import { scorePart, type NamedTestScore, type PartScore } from "../score/part-score";
import { LAB_POINTS } from "../score/round-points";

/** `points` leaves out the hidden tests, which a handout doesn't include. */
export interface LabScore extends PartScore {
  lab: string;
  /** The points of the tests that have a result. */
  pointsRun: number;
  /** Set if some runs are missing. They can move `earned` either way, so `atLeast` is far below it. */
  isEstimate?: true;
}

/** Whether all the runs that decide the points were played. Only then does a command print points. */
export function isMeasured({ atLeast }: LabScore): boolean {
  // `atLeast` is set only if missing runs could change the score.
  return atLeast === undefined;
}

export function hasRunAllTests({ points, pointsRun }: LabScore): boolean {
  return pointsRun === points;
}

/** Scores a whole lab part from the results of some or all of its tests. */
export function scoreLab(
  lab: string,
  results: readonly NamedTestScore[],
  hiddenPoints = hiddenTestPoints(lab),
): LabScore {
  const pointsRun = sumBy(results, (test) => test.points);
  // One placeholder stands for all public tests that weren't run. `lacks: "runs"` tells the scorer that a test's score
  // isn't final.
  const testsNotRun: NamedTestScore = {
    points: Math.max(0, LAB_POINTS - hiddenPoints - pointsRun),
    earned: 0,
    lacks: "runs",
  };
  const score = scorePart([...results, testsNotRun], hasDeductions());
  return { lab, pointsRun, ...score, ...(score.atLeast !== undefined && { isEstimate: true }) };
}

/** Returns each lab part's score, in the order in which the parts were run. */
export function scoreLabs(
  results: readonly (NamedTestScore & { lab: string })[],
  hiddenPoints: (lab: string) => number = hiddenTestPoints,
): LabScore[] {
  return [...Map.groupBy(results, ({ lab }) => lab)].map(([lab, labResults]) =>
    scoreLab(lab, labResults, hiddenPoints(lab)),
  );
}
