/**
 * Builds a stored grade's score sheet, which leads from the tests' points through weights, late penalty and adjustments
 * to the total, and formats it as text. A score's `certainty` is "final", "bound" (at least this many points, because
 * some runs are missing) or "missing" (no grade).
 */
import type { Deduction, NamedTestScore } from "../score/part-score";
import { roundPoints, LAB_POINTS } from "../score/round-points";
import { describeLateness, type Lateness } from "../score/corrections";
import { scoreSheet, type PartResult, type PartSheet, type Sheet } from "../score/sheet";
import { isUnsettled, noGradeWords, type Grade, type LabGrade, type TestGrade, isLabGraded } from "./result";

export type GradeSheet = Sheet<TestGrade>;
export type LabSheet = PartSheet<TestGrade>;

type SheetInput = Pick<Grade, "labs" | "lateness" | "worth" | "adjustments" | "students" | "doubts">;

/** Adds to a grade its lateness, and the weights of the lab parts that differ from the usual one. */
export function withLatenessAndWeights(
  grade: Grade,
  lateness: Lateness | undefined,
  worth: Readonly<Record<string, number>>,
): Grade {
  const weighted = grade.labs.filter(({ lab }) => (worth[lab] ?? LAB_POINTS) !== LAB_POINTS);
  return {
    ...grade,
    ...(lateness && { lateness, notes: [describeLateness(lateness), ...grade.notes] }),
    ...(weighted.length > 0 && { worth: Object.fromEntries(weighted.map(({ lab }) => [lab, worth[lab]])) }),
  };
}

export function sheetOf(grade: SheetInput): GradeSheet {
  const { labs, lateness, adjustments, worth } = grade;
  return scoreSheet({ parts: labs.map(partOf), lateness, adjustments, isMissing: isUnsettled(grade) }, worth);
}

/**
 * Returns a stored lab part as the rules of scoring read it. Without a grade or a lower bound (`atLeast`), its
 * score counts as missing.
 */
function partOf(lab: LabGrade): PartResult<TestGrade> {
  const { lab: name, tests, points, earned, atLeast } = lab;
  const isMissing = atLeast === undefined && !isLabGraded(lab);
  return {
    lab: name,
    tests,
    points,
    earned,
    deductions: deductionsOf(lab),
    isMissing,
    ...(atLeast !== undefined && { atLeast }),
  };
}

/** Returns a stored test as the rules of scoring read it. */
export function scoreOf({ cappedBy, ...test }: TestGrade): NamedTestScore {
  return { ...test, penalizedBy: cappedBy };
}

export function deductionsOf({ deductions = [] }: LabGrade): Deduction[] {
  return deductions;
}

/** Returns a sentence for each of a lab part's deductions, for a text that covers several parts. */
export function deductionsInWords(lab: LabGrade): string[] {
  return deductionsOf(lab).map(({ reason }) => `Lab ${lab.lab.toUpperCase()}: ${reason}`);
}

/** Returns whether the submission has a grade with at least full points. Without any points to earn, none has. */
export function hasAllPoints(grade: SheetInput): boolean {
  const { earned, points, certainty } = sheetOf(grade);
  return certainty === "final" && points > 0 && earned >= points;
}

/** Returns a total as points out of a gradebook's maximum. */
export function scalePoints(total: Pick<GradeSheet, "earned" | "points" | "share">, maximum: number): number {
  const { earned, points, share } = total;
  if (maximum === points || points === 0) return earned;
  const value = roundPoints(share * maximum);
  // Rounding must not turn full points into a bonus, which a platform may refuse.
  return share <= 1 ? Math.min(value, maximum) : value;
}

/**
 * Returns whether a test failed only in an extra run (an audit or a walk, which adds faults), and therefore keeps its
 * points.
 */
export function keepsPoints({ verdict, earned, points }: Pick<TestGrade, "verdict" | "earned" | "points">): boolean {
  return verdict !== "pass" && verdict !== "unknown" && earned > 0 && earned === points;
}

/** Returns the sum from the lab parts to the total, in a few lines that the student may see. */
export function sheetLines(grade: SheetInput): string[] {
  const { parts, corrections, certainty } = sheetOf(grade);
  const isSingleLine = parts.length === 1 && parts[0].weight === 1 && corrections.length === 0;
  return [
    ...parts.flatMap((part, i) => partLines(part, grade.labs[i])),
    ...(certainty === "missing" ? [] : corrections.map(({ reason, points }) => `${reason} (${formatSigned(points)})`)),
    ...(isSingleLine && certainty === parts[0].certainty ? [] : [`Total: ${totalInWords(grade)}`]),
  ];
}

/** Returns `62.64 of 100 points`, or what to say instead if that isn't final. */
export function totalInWords(grade: SheetInput): string {
  const sheet = sheetOf(grade);
  if (sheet.certainty === "final") return formatAmount(sheet);
  return sheet.certainty === "missing" ? noGradeWords(grade) : `${noGradeWords(grade)}, ${formatAmount(sheet)}`;
}

function partLines(part: LabSheet, lab: LabGrade): string[] {
  const { certainty, weight, weighted, deductions } = part;
  const name = `Lab ${part.lab.toUpperCase()}`;
  if (certainty === "missing") return [`${name}: ${noGradeWords({ labs: [lab] })}`];
  const counts = weight === 1 ? "" : `, which count as ${weighted.earned} of ${weighted.points}`;
  return [`${name}: ${formatAmount(part)}${counts}`, ...deductions.map(({ reason }) => `  ${reason}`)];
}

function formatAmount({ earned, points, certainty }: Pick<GradeSheet, "earned" | "points" | "certainty">): string {
  return `${certainty === "bound" ? "at least " : ""}${earned} of ${points} points`;
}

function formatSigned(points: number): string {
  return points < 0 ? `−${-points}` : points > 0 ? `+${points}` : "0";
}
