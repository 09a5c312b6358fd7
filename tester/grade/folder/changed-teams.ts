/** Finds the late days that have changed because a team has lost a member, or a member's submission. */
import { isOneOfSeveral, openDoubtsOf, type Doubt, type Grade } from "../result";
import { fullLabelsOf } from "../roster/match/match";
import { daysInWords } from "../roster/timing";
import { studentKey } from "../student";
import { sharedGradesFinder } from "../comparison";
import { indexBy } from "../../base/group-by";
import type { StudentRow } from "../students/row";

/** Returns a function that compares a grade with its students' earlier ones for the same files. */
export function changedTeamFinder(
  before: readonly Grade[] | undefined,
  table: readonly StudentRow[] | undefined,
  hasNewDeadline: boolean,
): (grade: Grade) => Doubt[] {
  const earlierOf = sharedGradesFinder(before ?? []);
  const rows = indexBy(table ?? [], "key");
  return (grade) => {
    const earlier = earlierOf(grade);
    const isRenamed = !earlier.some((was) => was.submission === grade.submission);
    const same = earlier.filter(
      (was) =>
        was.submissionHash === grade.submissionHash &&
        (!isOneOfSeveral(was) || isRenamed || was.submission === grade.submission),
    );
    const isIntact = !isRenamed && same.every((was) => isStillShared(was, grade, rows));
    return same
      .flatMap((was) => doubtsSince(was, grade, isIntact ? undefined : formerTeamOf(was, grade, same), hasNewDeadline))
      .slice(0, 1);
  };
}

/** Whether an earlier grade's students still have both submissions. Moving between a team's copies isn't leaving it. */
function isStillShared(was: Grade, grade: Grade, rows: ReadonlyMap<string, StudentRow>): boolean {
  if (isOneOfSeveral(was)) return false;
  return was.students!.every((student) => {
    const attempts = rows.get(studentKey(student))?.submissions ?? [];
    const names = attempts.flatMap(({ name, copies = [] }) => [name, ...copies]);
    return names.includes(was.submission) && names.includes(grade.submission);
  });
}

const isAboutTeam = ({ about }: Doubt): boolean => about === "changed team";

/** @param when what the team had then and lacks now, if anything */
function doubtsSince(was: Grade, grade: Grade, when: string | undefined, hasNewDeadline: boolean): Doubt[] {
  const { lateness, times } = grade;
  const days = lateness?.days;
  const otherDays = was.lateness?.days;
  if (days === otherDays) return was.doubts?.filter(isAboutTeam) ?? [];
  const open = openDoubtsOf(was).find(isAboutTeam);
  if (open !== undefined)
    return times?.submitted === was.times?.submitted ? withNewDays(open, days, hasNewDeadline) : [];
  if (when === undefined) return [];
  const text = `It counts as ${daysInWords(days)}, but the same files were ${daysInWords(otherDays)} ${when}.`;
  return [{ about: "changed team", days, otherDays, text }];
}

/** @param copies all earlier grades that its students had for these files */
function formerTeamOf(was: Grade, { students = [], times }: Grade, copies: readonly Grade[]): string | undefined {
  const keys = students.map(studentKey);
  const gone = was.students!.filter((each) => !keys.includes(studentKey(each)));
  if (gone.length > 0) return `with ${fullLabelsOf(gone)} on the team`;
  const isLater = !!times && (!was.times || Date.parse(times.submitted) > Date.parse(was.times.submitted));
  const hadSeveral = isOneOfSeveral(was) ? isLater : copies.some((each) => each !== was);
  const isTeamWithOne = students.length > 1 && !isOneOfSeveral({ students });
  return hadSeveral && isTeamWithOne ? "while the team had several submissions" : undefined;
}

/**
 * A corrected time answers a doubt, and so does an extension that restores the old days. A new deadline for the class
 * moves those too.
 */
function withNewDays(
  { about, otherDays, days: was = 0 }: Doubt,
  days: number | undefined,
  hasNewDeadline: boolean,
): Doubt[] {
  const text = `It counts as ${daysInWords(days)}, but a change of its team has changed its late days.`;
  if (!hasNewDeadline) return days === undefined || days === otherDays ? [] : [{ about, days, otherDays, text }];
  const moved = Math.max(0, (otherDays ?? 0) + (days ?? 0) - was) || undefined;
  return days === moved ? [] : [{ about, days, otherDays: moved, text }];
}
