/**
 * Under a late penalty, late work never erases punctual work. If a student's newest attempt is late, her last one by
 * her deadline is tested too, and the better total counts. The best of all attempts would reward luck with the seeds.
 *
 * A push that lies between two fetches around the deadline counts as punctual, but may not be. So the attempt before it
 * is tested as well.
 */
import { rmSync } from "node:fs";
import { indexBy } from "../../base/index-by";
import { readStagedFiles, stageFiles } from "../candidate/stage";
import type { StagedSubmission } from "../candidate/staged-submission";
import type { Grading } from "../class/resolve-options";
import { earlierAttemptOf, type HandedIn } from "../intake/handed-in";
import { isGraded, type Grade } from "../result";
import { sheetOf, withLatenessAndWeights } from "../sheet";
import { attributeGrades } from "../students/attribution";
import { timesOf } from "../students/timing";
import type { Ledger, Rival } from "./ledger";

export interface Tested {
  staged: StagedSubmission;
  grade: Grade;
}

const LOST = "It came after the deadline, and an earlier attempt is at least as good.";

/** Adds the attempts that may count, for each submission that has more than one. */
export function withRivals(ledger: Ledger, { late, labs }: Pick<Grading, "late" | "labs">): Ledger {
  if (late.percentADay === 0) return ledger;
  const { timingOf } = attributeGrades([], ledger.submissions, { late, roster: ledger.table });
  const rivalsOf = (newest: HandedIn): Rival[] => {
    const all: Rival[] = [{ attempt: newest, rows: [], timing: timingOf(newest) }];
    while (all.at(-1)!.timing.mayBeLate) {
      const earlier = earlierAttemptOf(all.at(-1)!.attempt, labs);
      if (earlier === undefined) break;
      all.push({ ...earlier, timing: timingOf(earlier.attempt) });
    }
    return all.filter(({ attempt, timing }, i) => i === 0 || (!timing.lateness && attempt.openKind !== "unreadable"));
  };
  const lists = ledger.submissions.filter(({ open }) => open === undefined).map(rivalsOf);
  return { ...ledger, rivals: new Map(lists.filter((all) => all.length > 1).map((all) => [all[0].attempt.name, all])) };
}

/** Returns the total, or the most that it may become. So an attempt without a grade wins while it could matter. */
function bestTotalOf(grade: Grade, { timing: { lateness } }: Rival, worth: Grading["worth"]): number {
  const { earned, points } = sheetOf(withLatenessAndWeights(grade, lateness, worth));
  return isGraded(grade) ? earned : points * (1 - (lateness?.percent ?? 0) / 100);
}

/**
 * Chooses among each submission's attempts. The grader's copy then has the files that count.
 *
 * @param tested each submission's attempts, newest first
 * @returns the attempts that count, and the ledger that says so
 */
export function chooseBetter(
  ledger: Ledger,
  tested: readonly (readonly Tested[])[],
  { late, worth }: Pick<Grading, "late" | "worth">,
): { ledger: Ledger; counting: Tested[] } {
  const counted = new Map<string, HandedIn>();
  const rows = indexBy(ledger.rows, "entry");
  const counting = tested.map((own): Tested => {
    const { name, impl } = own[0].staged;
    if (own.length === 1) return own[0];
    const all = ledger
      .rivals!.get(name)!
      .map((each, i) => ({ ...each, ...own[i], total: bestTotalOf(own[i].grade, each, worth) }));
    const [winner, second] = all.toReversed().sort((a, b) => b.total - a.total);
    const isEarlier = winner !== all[0];
    const { staged, attempt, timing, grade, total } = isEarlier ? all[0] : second;
    const submitted = timesOf(timing, late).times?.submitted;
    const earned = isGraded(grade) ? total : undefined;
    const otherAttempt = { isNewer: isEarlier, hash: staged.hash, commit: attempt.commit, submitted, earned };
    const hasUndatedRival = isEarlier && all.some(({ timing }) => timing.isInGap && !timing.lateness);
    counted.set(name, { ...winner.attempt, hasUndatedRival });
    if (isEarlier) {
      rmSync(impl, { recursive: true });
      stageFiles(readStagedFiles(winner.staged), impl);
      const newer = ledger.rows.filter(({ submission, state }) => submission === name && state === "graded");
      const lost = newer.map((row) => ({ ...row, state: "replaced" as const, reason: LOST }));
      for (const row of [...lost, ...winner.rows]) rows.set(row.entry, row);
    }
    return { staged: { ...winner.staged, impl }, grade: { ...winner.grade, otherAttempt } };
  });
  return { ledger: { ...ledger, rows: [...rows.values()], counted }, counting };
}
