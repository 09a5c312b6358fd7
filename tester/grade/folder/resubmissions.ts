/** Finds the adjustments and the submission times that have outlived the files that they were entered for. */
import { sha256 } from "../../base/platform/sha256";
import { adjustmentInWords, type Adjustment } from "../../score/corrections";
import { pairGrades } from "../comparison";
import { isHandGraded } from "../hand-graded";
import { type Listener, tellList } from "../listener";
import { hasTotal, isGraded, whyOpen, type Grade, type GradesFile } from "../result";
import { quotedList } from "../roster/table/table";
import { sheetOf } from "../sheet";

type Graded = Pick<GradesFile, "grades" | "ledger">;

/** Identifies a submission's files. The hash of an open one may miss its newest upload, so its entries count too. */
function filesOf({ submission, submissionHash, labs }: Grade, { ledger = [] }: Graded): string {
  if (!labs.some((lab) => lab.isOpen || lab.isUnsupported || isHandGraded(lab))) return submissionHash;
  return sha256([submissionHash, ...ledger.filter((row) => row.submission === submission).map(({ entry }) => entry)]);
}

/** Returns the grades with `madeFor` in every adjustment, so that the adjustments can leave their grades. */
export function withOrigins(file: Graded): Grade[] {
  return file.grades.map((grade) => ({
    ...grade,
    adjustments: grade.adjustments?.map((each) => ({ ...each, madeFor: each.madeFor ?? filesOf(grade, file) })),
  }));
}

/**
 * Sets `madeFor` in exactly the adjustments that first met other files. An adjustment is the same one for as long as
 * its points and its reason are.
 *
 * @param earlier the gradings that may have had these adjustments; the first that had one decides
 */
export function markOutdated(file: GradesFile, earlier: readonly (Graded | undefined)[]): GradesFile {
  const pairs = earlier.map((each) => pairGrades(each === undefined ? [] : withOrigins(each), file.grades));
  const grades = file.grades.map((grade, i) => {
    const known = pairs.flatMap((each) => each[i].was?.adjustments ?? []);
    const marked = ({ madeFor: carried, ...each }: Adjustment): Adjustment => {
      const madeFor = known.find((old) => adjustmentInWords(old) === adjustmentInWords(each))?.madeFor ?? carried;
      return madeFor === undefined || madeFor === filesOf(grade, file) ? each : { ...each, madeFor };
    };
    return grade.adjustments === undefined ? grade : { ...grade, adjustments: grade.adjustments.map(marked) };
  });
  return { ...file, grades };
}

export function hasOutdatedAdjustment(grade: Grade): boolean {
  return hasTotal(grade) && (grade.adjustments ?? []).some(({ madeFor }) => madeFor !== undefined);
}

function isUnsettled(grade: Grade): boolean {
  const totals = (grade.adjustments ?? []).filter(({ kind }) => kind === "total");
  return whyOpen(grade) !== undefined && totals.some(({ madeFor }) => madeFor !== undefined);
}

export const OUTDATED_ADVICE = "Remove each one, or confirm it with a new reason in adjustments.csv.";

/**
 * Reports the outdated adjustments, and the submissions whose files have changed since `before` while their time
 * hasn't.
 */
export function tellOutdated(grades: readonly Grade[], before: Graded | undefined, listener: Listener): void {
  const untimely = pairGrades(before?.grades ?? [], grades).filter(
    ({ was, is }) =>
      was?.times &&
      isGraded(was) &&
      was.times.submitted === is?.times?.submitted &&
      was.submissionHash !== is.submissionHash,
  );
  const names = quotedList(untimely.map(({ submission }) => submission));
  tellList(
    listener.result,
    'These submissions have new files but their old "submitted" time, so check if they are late',
    names,
  );
  for (const { submission } of grades.filter(isUnsettled))
    listener.result(
      `The total of ${submission} was set for earlier files, so it doesn't settle the new ones. To confirm it, give it a new reason in adjustments.csv.`,
    );
  const outdated = grades.filter(hasOutdatedAdjustment);
  if (outdated.length === 0) return;
  listener.result("These adjustments were made for earlier files, and still count:");
  for (const grade of outdated) {
    const { earned, points } = sheetOf(grade);
    const plain = sheetOf({ ...grade, adjustments: [] }).earned;
    listener.result(`  ${grade.submission} has ${earned} of ${points} points, or ${plain} without adjustments.`);
  }
  listener.result(OUTDATED_ADVICE);
}
