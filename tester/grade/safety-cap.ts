/** Explains the effect of the safety cap on a grade. The cap itself is computed in run/points.ts. */
import { whyCapped } from "../run/points";
import { rounded, type LabGrade, type TestGrade } from "./result";

/** Returns the number of points that a lab part loses to the safety cap. */
export function takenByCap({ earned, tests }: LabGrade): number {
  return rounded(tests.reduce((sum, test) => sum + test.earned, 0) - earned);
}

/** Returns the sentence that explains a lab part's cap, or undefined if the cap doesn't lower the score. */
export function capInWords(lab: LabGrade): string | undefined {
  const taken = takenByCap(lab);
  if (taken <= 0) return undefined;
  const test = lab.tests.find(({ cappedBy }) => cappedBy !== undefined);
  const why = test === undefined ? "a hidden test failed" : `${whyCapped(test.cappedBy!)} in "${test.title}"`;
  const name = lab.lab.toUpperCase();
  return `Lab ${name} earned ${rounded(lab.earned + taken)} points, but its score is capped at ${lab.earned} because ${why}.`;
}

/** Returns whether a test failed only in an audit or a walk, and therefore keeps its points. */
export function keepsPoints({ verdict, earned, points }: Pick<TestGrade, "verdict" | "earned" | "points">): boolean {
  return verdict !== "pass" && verdict !== "unknown" && earned > 0 && earned === points;
}
