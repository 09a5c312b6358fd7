/** Scores the lab parts of a student's test run by the course's rules. */
import { sumBy } from "../base/sum";
import { courseRules, hiddenTestPoints } from "../course/registry";
import { scorePart, type NamedTestScore, type PartScore } from "../score/part-score";
import { LAB_POINTS } from "../score/rules";

/** `points` leaves out the hidden tests, which a handout doesn't include. */
export interface LabScore extends PartScore {
  lab: string;
  /** The points of the tests that have a result. */
  pointsRun: number;
  /**
   * Set if the course's `safetyCap` rule is "scale" and some runs are missing. The missing seeds can then move `earned`
   * either way, so `atLeast` (the score if all missing runs fail) is far below it.
   */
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
  const rules = courseRules();
  const pointsRun = sumBy(results, (test) => test.points);
  // One placeholder stands for all public tests that weren't run. `lacks: "runs"` tells the scorer that a test's score
  // isn't final.
  const testsNotRun: NamedTestScore = {
    points: Math.max(0, LAB_POINTS - hiddenPoints - pointsRun),
    earned: 0,
    lacks: "runs",
  };
  // For partial credit, the grader runs more seeds of a failed test than a student's command does.
  const tests = results.map((test): NamedTestScore =>
    rules.credit === "fraction" && test.earned < test.points ? { ...test, lacks: "runs" } : test,
  );
  const score = scorePart([...tests, testsNotRun], rules, hiddenPoints);
  const isEstimate = rules.safetyCap === "scale" && score.atLeast !== undefined;
  return { lab, pointsRun, ...score, ...(isEstimate && { isEstimate }) };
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
