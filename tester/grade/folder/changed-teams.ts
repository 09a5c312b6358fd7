/** Finds the late days that have changed because a team has lost a member, or a member's copy. */
import { openDoubtsOf, type Doubt, type Grade } from "../result";
import { fullLabelsOf } from "../roster/match/match";
import { daysInWords } from "../roster/timing";
import { studentKey } from "../student";

/** Returns a function that compares a grade with its students' earlier ones for the same files. */
export function changedTeamFinder(before: readonly Grade[] = []): (grade: Grade) => Doubt[] {
  const byStudent = new Map(before.flatMap((was) => (was.students ?? []).map((each) => [studentKey(each), was])));
  return (grade) => {
    const earlier = (grade.students ?? []).flatMap((each) => byStudent.get(studentKey(each)) ?? []);
    const same = earlier.filter((was) => was.submissionHash === grade.submissionHash);
    return same.flatMap((was) => doubtsSince(was, grade, same)).slice(0, 1);
  };
}

const isAboutTeam = ({ about }: Doubt): boolean => about === "changed team";

/** @param copies all earlier grades that its students had for these files */
function doubtsSince(was: Grade, { students = [], lateness, times }: Grade, copies: readonly Grade[]): Doubt[] {
  const days = lateness?.days;
  const otherDays = was.lateness?.days;
  if (days === otherDays) return was.doubts?.filter(isAboutTeam) ?? [];
  const open = openDoubtsOf(was).find(isAboutTeam);
  if (open !== undefined) return times?.submitted === was.times?.submitted ? withNewDeadline(open, days) : [];
  const keys = students.map(studentKey);
  const gone = was.students!.filter((each) => !keys.includes(studentKey(each)));
  if (gone.length === 0 && copies.every((each) => each === was)) return [];
  const when = gone.length > 0 ? `with ${fullLabelsOf(gone)} on the team` : "while the team had several copies";
  const text = `It counts as ${daysInWords(days)}, but the same files were ${daysInWords(otherDays)} ${when}.`;
  return [{ about: "changed team", days, otherDays, text }];
}

/** A corrected time answers a doubt. A new deadline does so only if it ends the difference, or the lateness. */
function withNewDeadline({ about, otherDays }: Doubt, days: number | undefined): Doubt[] {
  const text = `It counts as ${daysInWords(days)}, but was ${daysInWords(otherDays)} before its team changed.`;
  return days === otherDays || days === undefined ? [] : [{ about, days, otherDays, text }];
}
