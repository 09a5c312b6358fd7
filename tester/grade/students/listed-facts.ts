/** Completes the instructor's roster with what a download or a gradebook knows about the class. */
import type { ListedPerson } from "../platforms/platform";
import { type Enrolled, type RosterFacts, groupingOf, type RosterOptions } from "../roster/roster";
import { Directory } from "./match/directory";
import { isExact } from "./match/match";
import { findSameStudent } from "./match/same-student";
import type { Gradebook } from "../roster/gradebook-rows";
import { joinStudents, signatureOf } from "./join/join";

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

function isException({ extension, submittedAtMs = -Infinity, problem }: Enrolled, dueMs: number): boolean {
  return extension !== "" || submittedAtMs > dueMs || problem !== undefined;
}

/**
 * An instructor's roster may list only the exceptions in a class: the students who are late or have an extension. This
 * detects such a roster, and completes it with the rest of the class from the gradebook.
 *
 * Returns the completed roster. Returns undefined unless every row is an exception, because any other short roster may
 * be one section's.
 */
export function withRestOfClass(
  roster: RosterFacts,
  book: Gradebook,
  { dueMs, isIndividual }: RosterOptions,
): RosterFacts | undefined {
  if (dueMs === undefined || isIndividual || roster.grouping !== "none") return undefined;
  if (!roster.students.every((student) => isException(student, dueMs))) return undefined;
  const listed = new Map(roster.students.map((student) => [signatureOf(student), student]));
  const { rows } = joinStudents({ roster: roster.students, entries: book.entries, stored: [] });
  // A misread name would look like one more student, and the real one would lose her exception.
  if (roster.isLegacy && rows.some(({ gradebook }) => gradebook === undefined)) return undefined;
  const students = rows.map(({ roster: own, gradebook }): Enrolled => {
    if (own === undefined) return { ...gradebook!, extension: "", dialect: "" };
    return { ...listed.get(signatureOf(own))!, team: gradebook?.team ?? "" };
  });
  if (students.length === roster.students.length) return undefined;
  return { students, isLegacy: roster.isLegacy, grouping: groupingOf(book.table) };
}
