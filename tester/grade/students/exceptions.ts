/** A roster with only late times and extensions lists the exceptions in a class. The gradebook then lists the class. */
import type { Gradebook } from "../roster/gradebook-rows";
import { groupingOf, type Enrolled, type RosterFacts, type RosterOptions } from "../roster/roster";
import { joinStudents, signatureOf } from "./join/join";

function isException({ extension, submittedAtMs = -Infinity, problem }: Enrolled, dueMs: number): boolean {
  return extension !== "" || submittedAtMs > dueMs || problem !== undefined;
}

/** Returns undefined for any other roster, because it may be one section's. */
export function withRestOfClass(
  roster: RosterFacts,
  book: Gradebook,
  { dueMs, isIndividual }: RosterOptions,
): RosterFacts | undefined {
  if (dueMs === undefined || isIndividual || roster.grouping !== "none") return undefined;
  if (!roster.students.every((student) => isException(student, dueMs))) return undefined;
  const listed = new Map(roster.students.map((student) => [signatureOf(student), student]));
  const { rows } = joinStudents({ roster: roster.students, entries: book.entries, stored: [] });
  const students = rows.map(({ roster: own, gradebook }): Enrolled => {
    if (own === undefined) return { ...gradebook!, extension: "", dialect: "" };
    return { ...listed.get(signatureOf(own))!, team: gradebook?.team ?? "" };
  });
  if (students.length === roster.students.length) return undefined;
  return { students, grouping: groupingOf(book.table) };
}
