/**
 * Under a late penalty, late work never erases punctual work. If a student's newest attempt is late, her last one by
 * her deadline is tested too, and the better total counts. The best of all attempts would reward luck with the seeds.
 */
import { rmSync } from "node:fs";
import { indexBy } from "../../base/index-by";
import type { Lateness } from "../../score/corrections";
import { readStagedFiles, stageFiles } from "../candidate/stage";
import type { StagedSubmission } from "../candidate/staged-submission";
import type { Grading } from "../class/resolve-options";
import { earlierAttemptOf, type HandedIn } from "../intake/handed-in";
import { isGraded, type Grade, type LedgerRow } from "../result";
import { sheetOf, withLatenessAndWeights } from "../sheet";
import { attributeGrades } from "../students/attribution";
import { timesOf } from "../students/timing";
import type { Ledger, Rival } from "./ledger";

/** A tested attempt. */
export interface Tested {
  staged: StagedSubmission;
  grade: Grade;
}

/** Adds the punctual attempt of each submission whose newest one loses points for lateness. */
export function withRivals(ledger: Ledger, { late, labs }: Pick<Grading, "late" | "labs">): Ledger {
  const resubmitted = ledger.submissions.filter(({ open, dated = [] }) => open === undefined && dated.length > 1);
  if (late.percentADay === 0 || resubmitted.length === 0) return ledger;
  const { timingOf } = attributeGrades([], ledger.submissions, { late, roster: ledger.table });
  const rivalOf = (attempt: HandedIn): Rival[] => {
    const newest = { attempt, timing: timingOf(attempt) };
    if (!newest.timing.lateness?.percent) return [];
    for (let each = earlierAttemptOf(attempt, labs); each; each = earlierAttemptOf(each.attempt, labs)) {
      const timing = timingOf(each.attempt);
      if (timing.lateness === undefined)
        return each.attempt.openKind === "unreadable" ? [] : [{ ...each, timing, newest }];
    }
    return [];
  };
  return { ...ledger, rivals: new Map(resubmitted.flatMap(rivalOf).map((each) => [each.attempt.name, each])) };
}

/** Returns the total, or the most that it may become. So an attempt without a grade wins while it could matter. */
function bestTotalOf(grade: Grade, lateness: Lateness | undefined, worth: Grading["worth"]): number {
  const { earned, points } = sheetOf(withLatenessAndWeights(grade, lateness, worth));
  return isGraded(grade) ? earned : points * (1 - (lateness?.percent ?? 0) / 100);
}

/**
 * Chooses between each submission's newest attempt and its rival. The grader's copy then has the files that count.
 *
 * @returns the attempts that count, in the order of `newest`, and the ledger that says so
 */
export function chooseBetter(
  ledger: Ledger,
  [newest, punctual]: readonly (readonly Tested[])[],
  { late, worth }: Pick<Grading, "late" | "worth">,
): { ledger: Ledger; counting: Tested[] } {
  const byName = new Map(punctual.map((each) => [each.staged.name, each]));
  const counted = new Map<string, HandedIn>();
  const rows = indexBy(ledger.rows, "entry");
  const counting = newest.map((own): Tested => {
    const { name, impl } = own.staged;
    const rival = ledger.rivals?.get(name);
    if (rival === undefined) return own;
    const [last, first] = [
      { ...own, ...rival.newest },
      { ...byName.get(name)!, ...rival },
    ].map((each) => ({ ...each, total: bestTotalOf(each.grade, each.timing.lateness, worth) }));
    const [winner, loser] = last.total > first.total ? [last, first] : [first, last];
    const otherAttempt = {
      isNewer: loser === last,
      hash: loser.staged.hash,
      commit: loser.attempt.commit,
      submitted: timesOf(loser.timing, late).times?.submitted,
      earned: isGraded(loser.grade) ? loser.total : undefined,
    };
    // If the rival turns out to be late, the attempt before it takes its place, and may be better.
    const hasUndatedRival = winner === last && rival.timing.isInGap && rival.attempt.earlierUntilMs !== undefined;
    counted.set(name, { ...winner.attempt, hasUndatedRival });
    if (winner === first) {
      rmSync(impl, { recursive: true });
      stageFiles(readStagedFiles(first.staged), impl);
      for (const row of rowsAfterLoss(ledger.rows, rival)) rows.set(row.entry, row);
    }
    return { staged: { ...winner.staged, impl }, grade: { ...winner.grade, otherAttempt } };
  });
  return { ledger: { ...ledger, rows: [...rows.values()], counted }, counting };
}

function rowsAfterLoss(rows: readonly LedgerRow[], { attempt: { name }, rows: own }: Rival): LedgerRow[] {
  const reason = "It is late, and the last attempt by the deadline is at least as good.";
  const newer = rows.filter(({ submission, state }) => submission === name && state !== "not a submission");
  return [...newer.map((row) => ({ ...row, state: "replaced" as const, reason })), ...own];
}
