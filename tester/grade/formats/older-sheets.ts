/** The sheets that some formats get in a course with defaults before 0.6, which keeps the numbers that it had. */
import { sumBy } from "../../base/sum";
import { rounded } from "../../score/rounded";
import type { Grade } from "../result";
import { sheetOf, type GradeSheet } from "../sheet";
import { labScores } from "./lab-scores";

/**
 * Returns a grade whose unfinished lab parts count with their points so far, although a missing run might still cap
 * them.
 */
export function withPointsSoFar(grade: Grade): Grade {
  const labs = grade.labs.map((lab) => (lab.atLeast === undefined ? lab : { ...lab, atLeast: lab.earned }));
  return { ...grade, labs };
}

/**
 * Each lab part counts with its own points. The corrections become one line, since their amounts refer to the weighted
 * total.
 */
export function sheetWithoutWeights(grade: Grade): GradeSheet {
  const weighted = sheetOf(grade);
  const plain = sheetOf({ ...grade, worth: undefined });
  if (weighted.corrections.length === 0) return plain;
  const earned = rounded(sumBy(labScores(weighted, plain.parts), Number));
  const reason = [
    ...weighted.corrections.map((each) => each.reason),
    "This is the effect on the unweighted total.",
  ].join(" ");
  const change = { kind: "adjustment" as const, points: rounded(earned - plain.subtotal), reason };
  return { ...plain, earned, share: earned / plain.points || 0, corrections: [change] };
}
