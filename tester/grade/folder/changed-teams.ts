/** Finds the late days that have changed because a team has lost a member, or a member's submission. */
import { isDeepStrictEqual } from "node:util";
import { isOneOfSeveral, openDoubtsOf, type Doubt, type Grade, type GradesFile } from "../result";
import { fullLabelsOf } from "../roster/match/match";
import { daysInWords } from "../roster/timing";
import { studentKey } from "../student";
import { sharedGradesFinder } from "../comparison";
import { groupBy } from "../../base/group-by";
import type { Attempt } from "../students/row";
import { labelOfRow } from "../students/table";

type Graded = Pick<GradesFile, "grades" | "students">;

/** Everyone who has a submission or a copy of it, and the names of those copies. */
interface Team {
  /** Each member's label, by her key. */
  members: Map<string, string>;
  submissions: Set<string>;
}

/** Returns a function that compares a grade with its students' earlier ones for the same files. */
export function changedTeamFinder(
  before: Graded | undefined,
  now: Graded,
  hasNewDeadline: boolean,
): (grade: Grade) => Doubt[] {
  if (before === undefined) return () => [];
  const earlierOf = sharedGradesFinder(before.grades);
  const [oldTeamOf, teamOf] = [before, now].map(teamFinder);
  return (grade) => {
    const earlier = earlierOf(grade);
    const isRenamed = !earlier.some((was) => was.submission === grade.submission);
    const same = earlier.filter(
      (was) =>
        was.submissionHash === grade.submissionHash &&
        (!isOneOfSeveral(was) || isRenamed || was.submission === grade.submission),
    );
    const team = teamOf(grade);
    const changeSince = (was: Grade): string | undefined => {
      const old = oldTeamOf(was);
      // Older versions didn't record copies, so their grades are all that can be compared.
      if (old.submissions.size < 2) return formerTeamOf(was, grade, same);
      // Moving between a team's copies isn't leaving the team.
      return isSameTeam(old, team) ? undefined : (lostMembers(old, team) ?? formerTeamOf(was, grade, same));
    };
    return same.flatMap((was) => doubtsSince(was, grade, changeSince(was), hasNewDeadline)).slice(0, 1);
  };
}

const namesOf = ({ name, copies = [] }: Attempt): string[] => [name, ...copies];

/** The table has the whole team, even if another shard grades some of its copies. */
function teamFinder({ students = [] }: Graded): (grade: Grade) => Team {
  const shares = students.flatMap((row) =>
    row.submissions.map(namesOf).flatMap((names) => names.map((name) => ({ name, names, row }))),
  );
  const byName = groupBy(shares, ({ name }) => name);
  return ({ submission }) => {
    const own = byName.get(submission) ?? [];
    return {
      members: new Map(own.map(({ row }) => [row.key, labelOfRow(row)])),
      submissions: new Set(own.flatMap(({ names }) => names)),
    };
  };
}

function isSameTeam(old: Team, team: Team): boolean {
  const keysOf = ({ members }: Team): Set<string> => new Set(members.keys());
  return isDeepStrictEqual(old.submissions, team.submissions) && isDeepStrictEqual(keysOf(old), keysOf(team));
}

function lostMembers(old: Team, team: Team): string | undefined {
  const gone = [...old.members].filter(([key]) => !team.members.has(key));
  return gone.length === 0 ? undefined : `with ${gone.map(([, label]) => label).join(" and ")} on the team`;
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
