/**
 * Under a late penalty, late work never erases punctual work. If a student's newest attempt is late, her last one by
 * her deadline is tested too, and the better total counts. The best of all attempts would reward luck with the seeds.
 *
 * A push that lies between two fetches around the deadline counts as punctual, but may not be. So the attempt before it
 * is tested as well. So is the last one by the deadline that she had before an extension, which must not cost points.
 */
import { removeAll } from "../../base/disk";
import { indexBy } from "../../base/index-by";
import { readStagedFiles, stageFiles } from "../candidate/stage";
import type { StagedSubmission } from "../candidate/staged-submission";
import type { Grading } from "../class/resolve-options";
import { earlierAttemptOf, type HandedIn, type EarlierAttempt } from "../intake/handed-in";
import { isGraded, type Grade } from "../result";
import { sheetOf, withLatenessAndWeights } from "../sheet";
import { attributeGrades } from "../students/attribution";
import { timesOf } from "../students/timing";
import type { Ledger, Rival } from "./ledger";

export interface Tested {
  staged: StagedSubmission;
  grade: Grade;
}

const LOST = "An earlier attempt, which met the deadline, is at least as good.";

/** Adds the attempts that may count, for each submission that has more than one. */
export function withRivals(ledger: Ledger, { late, labs, hunt }: Pick<Grading, "late" | "labs" | "hunt">): Ledger {
  // The tests alone don't give a bug hunt's points.
  if (late.percentADay === 0 || hunt !== undefined) return ledger;
  const { timingsOf } = attributeGrades([], ledger.submissions, { late, roster: ledger.table });
  const rivalsOf = (newest: HandedIn): Rival[] => {
    let newer = timingsOf(newest);
    const all: Rival[] = [{ attempt: newest, rows: [], timing: newer[0] }];
    for (let each: EarlierAttempt | undefined = all[0]; newer[1].mayBeLate;) {
      each = earlierAttemptOf(each.attempt, labs);
      if (each === undefined) break;
      const timings = timingsOf(each.attempt);
      const mayBeLast = timings.some(({ lateness }, i) => lateness === undefined && newer[i].mayBeLate);
      if (mayBeLast && each.attempt.openKind !== "unreadable") all.push({ ...each, timing: timings[0] });
      newer = timings;
    }
    return all;
  };
  const lists = ledger.submissions.filter(({ open }) => open === undefined).map(rivalsOf);
  return { ...ledger, rivals: new Map(lists.filter((all) => all.length > 1).map((all) => [all[0].attempt.name, all])) };
}

/** Adds the total, or the most that it may become. So an attempt without a grade wins while it could matter. */
function withTotal(rival: Rival & Tested, worth: Grading["worth"]): typeof rival & { total: number } {
  const { lateness } = rival.timing;
  const { earned, points } = sheetOf(withLatenessAndWeights(rival.grade, lateness, worth));
  return { ...rival, total: isGraded(rival.grade) ? earned : points * (1 - (lateness?.percent ?? 0) / 100) };
}

/** Chooses among each submission's attempts, which are newest first. The ledger and the grader's copy then show it. */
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
    const all = ledger.rivals!.get(name)!.map((each, i) => withTotal({ ...each, ...own[i] }, worth));
    const isPunctual = all[0].timing.lateness === undefined && !all[0].timing.isInGap;
    const [winner, second] = (isPunctual ? all : all.toReversed()).toSorted((a, b) => b.total - a.total);
    if (isPunctual && winner === all[0]) return own[0];
    const isEarlier = winner !== all[0];
    const { staged, attempt, timing, grade, total } = isEarlier ? all[0] : second;
    const submitted = timesOf(timing, late).times?.submitted;
    const earned = isGraded(grade) ? total : undefined;
    const otherAttempt = { isNewer: isEarlier, hash: staged.hash, commit: attempt.commit, submitted, earned };
    const hasUndatedRival =
      isEarlier && all.some((each) => each.timing.isInGap && !each.timing.lateness && each.total < winner.total);
    counted.set(name, { ...winner.attempt, hasUndatedRival });
    if (isEarlier) {
      removeAll(impl);
      stageFiles(readStagedFiles(winner.staged), impl);
      const newer = ledger.rows.filter(({ submission, state }) => submission === name && state === "graded");
      const lost = newer.map((row) => ({ ...row, state: "replaced" as const, reason: LOST }));
      for (const row of [...lost, ...winner.rows]) rows.set(row.entry, row);
    }
    return { staged: { ...winner.staged, impl }, grade: { ...winner.grade, otherAttempt } };
  });
  return { ledger: { ...ledger, rows: [...rows.values()], counted }, counting };
}
