/**
 * A download's manifest may have each student's account number and own deadline. This adds them to the instructor's
 * roster.
 */
import type { ListedPerson } from "../platforms/platform";
import type { Enrolled, RosterFacts } from "../roster/roster";
import { Directory } from "./match/directory";
import { isExact } from "./match/match";
import { findSameStudent } from "./match/same-student";

/**
 * An extension on the roster takes priority. A student who matches several people of the manifest gets nothing from it.
 */
export function withListedFacts(roster: RosterFacts, people: readonly ListedPerson[] | undefined): RosterFacts {
  if (people === undefined) return roster;
  const directory = new Directory(roster.students);
  const matches = people.map((person) => {
    const { name, id, login } = person;
    return { person, match: findSameStudent(directory, { name, id, login }) };
  });
  const claims = Map.groupBy(matches, ({ match: { owners } }) => (owners.length === 1 ? owners[0] : undefined));
  const withFacts = (student: Enrolled): Enrolled => {
    const all = claims.get(student) ?? [];
    const best = all.length > 1 ? all.filter(({ match }) => isExact(match)) : all;
    if (best.length !== 1) return student;
    const { user = student.canvasId, dueMs } = best[0].person;
    const extension = student.extension || (dueMs === undefined ? "" : new Date(dueMs).toISOString());
    return { ...student, canvasId: user, extension };
  };
  return { students: roster.students.map(withFacts), grouping: roster.grouping, isLegacy: roster.isLegacy };
}
