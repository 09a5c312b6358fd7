/**
 * A download's manifest may have each student's account number and own deadline. This adds them to the instructor's
 * roster.
 */
import type { ListedPerson } from "../platforms/platform";
import type { Enrolled, RosterFacts } from "../roster/roster";
import { Directory } from "./match/directory";
import { isExact } from "./match/match";
import { findSameStudent } from "./match/same-student";

export interface ClassDeadlines {
  /** The class's. */
  dueMs?: number | undefined;
  /** The one that the instructor has typed. */
  typedDueMs?: number | undefined;
  /** Whether the class's is the platform's, so that a student who has none there has none at all. */
  isPlatforms?: boolean;
}

/** Returns the deadline that her extension counts from, unless that is the course's. Without any, she is on time. */
function ownDeadlineOf(
  person: ListedPerson,
  { dueMs, typedDueMs = 0, isPlatforms }: ClassDeadlines,
): number | undefined {
  if (dueMs === undefined) return undefined;
  if (person.dueMs !== undefined) return Math.max(person.dueMs, typedDueMs);
  return person.isWaived || isPlatforms ? Math.max(person.submittedAtMs ?? 0, dueMs) : undefined;
}

/** A student who matches several people of the manifest gets nothing from it. */
export function withListedFacts(
  roster: RosterFacts,
  people: readonly ListedPerson[] | undefined,
  deadlines: ClassDeadlines = {},
): RosterFacts {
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
    const [{ person }] = best;
    return { ...student, canvasId: person.user ?? student.canvasId, ownDueMs: ownDeadlineOf(person, deadlines) };
  };
  return { students: roster.students.map(withFacts), grouping: roster.grouping, isLegacy: roster.isLegacy };
}
