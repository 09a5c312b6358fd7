/** Finds the late days that have changed because a team has lost a member's time or extension. */
import type { Doubt, Grade } from "../result";
import { fullLabelsOf } from "../roster/match/match";
import { daysInWords } from "../roster/timing";
import { studentKey } from "../student";

/** Returns a function that compares a grade with its students' earlier ones for the same files. */
export function lostTeammateFinder(before: readonly Grade[] = []): (grade: Grade) => Doubt[] {
  const byStudent = new Map(before.flatMap((was) => (was.students ?? []).map((each) => [studentKey(each), was])));
  return (grade) => {
    const earlier = (grade.students ?? []).flatMap((each) => byStudent.get(studentKey(each)) ?? []);
    const same = earlier.filter((was) => was.submissionHash === grade.submissionHash);
    return same.flatMap((was) => doubtsSince(was, grade)).slice(0, 1);
  };
}

function doubtsSince(was: Grade, { students = [], lateness }: Grade): Doubt[] {
  const days = lateness?.days;
  const otherDays = was.lateness?.days;
  if (days === otherDays) return was.doubts?.filter(({ about }) => about === "lost teammate") ?? [];
  const keys = students.map(studentKey);
  const gone = was.students!.filter((each) => !keys.includes(studentKey(each)));
  if (gone.length === 0) return [];
  const text = `It counts as ${daysInWords(days)}, but the same files were ${daysInWords(otherDays)} with ${fullLabelsOf(gone)} on the team.`;
  return [{ about: "lost teammate", days, otherDays, text }];
}
