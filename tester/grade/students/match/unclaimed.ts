/**
 * Finds the submissions whose author is in doubt. Each gets no grade (it is open) until the instructor adds a --match,
 * and neither does any student whom it may belong to.
 */
import { unique } from "../../../base/lists";
import { few } from "../../../base/text/few";
import { showName } from "../../../submission/file-name";
import { labelOf, shellWord } from "./match";
import { matchSubmission } from "./owners";
import type { Enrolled, Enrollment } from "../../roster/roster";
import { studentKey } from "../../student";
import { Teams } from "../teams";
import { isUnlisted, type HandedIn } from "../../intake/handed-in";

const NAMES_SHOWN = 3;

export interface Unclaimed {
  /** The reason, by the name of each submission that gets no grade. */
  submissions: Map<string, string>;
  /** The submission that each student may be the author of, and the reason, by the student's key. */
  students: Map<string, { open: string; mayOwn: string[] }>;
}

export function noClaims(): Unclaimed {
  return { submissions: new Map(), students: new Map() };
}

export function addClaim({ students }: Unclaimed, student: Enrolled, submission: string, reason: string): void {
  const key = studentKey(student);
  students.set(key, { open: reason, mayOwn: [...(students.get(key)?.mayOwn ?? []), submission] });
}

/** Where both have a reason, that of `second` counts. */
export function mergeClaims(first: Unclaimed, second: Unclaimed): Unclaimed {
  const students = new Map(first.students);
  for (const [key, { open, mayOwn }] of second.students)
    students.set(key, { open, mayOwn: unique([...(students.get(key)?.mayOwn ?? []), ...mayOwn]) });
  return { submissions: new Map([...first.submissions, ...second.submissions]), students };
}

/** Whether a platform lists the two submissions under different accounts, so that one student can't have made both. */
function areOfTwoAccounts(one: HandedIn, other: HandedIn): boolean {
  return [one, other].every(({ platform }) => platform !== undefined);
}

function describeOwnerDoubt(name: string, students: readonly Enrolled[]): string {
  const who = few(students.map(labelOf), NAMES_SHOWN).join(students.length > NAMES_SHOWN ? "; " : " or ");
  return `${showName(name)} may belong to ${who}. To settle this, add --match ${shellWord(`${name}=STUDENT`)} (empty for nobody), and keep one submission per student.`;
}

export function findUnclaimed(all: readonly HandedIn[], roster: Enrollment | undefined): Unclaimed {
  const found = noClaims();
  if (roster === undefined) return found;
  const teams = new Teams(roster, all);
  const owned = new Map<Enrolled, HandedIn[]>(roster.students.map((student) => [student, []]));
  for (const each of all) for (const owner of teams.ownershipOf(each).owners) owned.get(owner)!.push(each);
  const absent = roster.students.filter((student) => owned.get(student)!.length === 0 && !student.isOffRoster);
  for (const each of all.filter(({ confirmed }) => confirmed === undefined)) {
    const { owners } = teams.ownershipOf(each);
    const isPossible = (student: Enrolled): boolean =>
      !owned
        .get(student)!
        .some((own) => areOfTwoAccounts(each, own) && teams.ownershipOf(own).authors.includes(student));
    const authors = matchSubmission(roster.directory, each.name, each).candidates.filter(isPossible);
    const sharing = new Set(authors.flatMap((author) => teams.withTeammates([author])));
    // If the platform's manifest lacks this folder and nothing identifies its author, any student without a submission
    // may have made it.
    const possible = isUnlisted(each) && owners.length === 0 ? absent : [...sharing];
    if (possible.length === 0) continue;
    const reason = describeOwnerDoubt(each.name, possible);
    for (const student of possible) addClaim(found, student, each.name, reason);
    // A submission with a known owner is still graded. Otherwise it waits, and so do the other submissions of its
    // possible authors, because it may replace them.
    if (owners.length > 0) continue;
    for (const { name } of [each, ...possible.flatMap((student) => owned.get(student)!)])
      found.submissions.set(name, reason);
  }
  return found;
}
