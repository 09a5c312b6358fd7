/**
 * An instructor's roster may list only the exceptions in a class: the students who are late or have an extension. This
 * detects such a roster, and completes it with the rest of the class from the gradebook.
 */
import type { Gradebook } from "../roster/gradebook-rows";
import { groupingOf, type Enrolled, type RosterFacts, type RosterOptions } from "../roster/roster";
import { joinStudents, signatureOf } from "./join/join";

function isException({ extension, submittedAtMs = -Infinity, problem }: Enrolled, dueMs: number): boolean {
  return extension !== "" || submittedAtMs > dueMs || problem !== undefined;
}

/**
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
