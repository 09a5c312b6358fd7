/** A download may know each student's deadline. That still counts if the instructor brings a roster of her own. */
import type { ListedPerson } from "../platforms/platform";
import type { Enrolled, RosterFacts } from "../roster/roster";
import { Directory } from "./match/directory";
import { sameStudent } from "./match/same-student";

/** An extension on the roster comes first. */
export function withOwnDeadlines(roster: RosterFacts, people: readonly ListedPerson[] | undefined): RosterFacts {
  if (people === undefined) return roster;
  const directory = new Directory(roster.students);
  const extensions = new Map<Enrolled, string>();
  for (const { name, id, login, dueMs } of people) {
    if (dueMs === undefined) continue;
    for (const student of sameStudent(directory, { name, id, login }).owners)
      extensions.set(student, new Date(dueMs).toISOString());
  }
  const students = roster.students.map((each) => ({
    ...each,
    extension: each.extension || (extensions.get(each) ?? ""),
  }));
  return { students, grouping: roster.grouping };
}
