/** Completes the table of students once the submissions have their hashes, and before anything is tested. */
import { indexBy } from "../../base/index-by";
import type { Grading } from "../class/resolve-options";
import type { Provenance } from "../provenance";
import { attributeGrades } from "../students/attribution";
import { ConfirmedMatches } from "../students/match/confirmed";
import { matchSubmission } from "../students/match/owners";
import { rowsOfDeparted } from "../students/join/join";
import { withLossesSettled } from "../students/published";
import type { StudentRow } from "../students/row";
import { labelOfRow } from "../students/table";
import { deadlineOf, type LateRule, type OwnDeadline } from "../time/deadline";
import { formatIsoTime } from "../time/parse-date";
import type { Ledger } from "./ledger";

type StudentsOptions = Pick<Grading, "late" | "typedMatches" | "students">;

/** Returns her deadline as a time, unless it is the class's. */
function ownDeadlineOf(student: OwnDeadline, late: LateRule): string | undefined {
  if (late.dueMs === undefined) return student.extension || undefined;
  const ownMs = deadlineOf(student, late);
  return ownMs === late.dueMs ? undefined : formatIsoTime(ownMs, late.zone);
}

/**
 * Returns the table of students, and those whose previously graded work is missing from the download. Returns neither
 * if the folder knows no students.
 */
export function completeStudentTable(
  { table, submissions, waiting }: Ledger,
  files: Provenance["submissions"],
  { late, typedMatches, students: stored }: StudentsOptions,
): Partial<ReturnType<typeof withLossesSettled>> {
  if (table === undefined) return stored.some(({ published }) => published) ? { students: rowsOfDeparted(stored) } : {};
  const typed = new ConfirmedMatches(typedMatches);
  const hashes = new Map(files.map(({ name, hash }) => [name, hash]));
  // There are no grades yet. This call only finds out which submissions each student has.
  const { attempts } = attributeGrades([], submissions, { late, roster: table, hashes });
  const rows = table.students.map((student): StudentRow => {
    const { key, row, status, isOffRoster } = student;
    const own = attempts.get(key) ?? [];
    // She is waiting if an undecided submission may be hers. Her work is missing if the platform says that she
    // submitted, but the download has nothing of hers.
    const isWaiting = (own.length === 0 && waiting.has(key)) || undefined;
    const isMissing = (status?.hasSubmitted && own.length === 0 && !isWaiting && !isOffRoster) || undefined;
    return { ...row, submissions: own, extension: ownDeadlineOf(student, late), isMissing, isWaiting };
  });
  const byName = indexBy(submissions, "name");
  const { students, lost } = withLossesSettled(rows, {
    names: new Set(byName.keys()),
    isDecided: (name) => typed.of(name) !== undefined,
    wordFor(name) {
      const { owners } = matchSubmission(table.directory, name, byName.get(name));
      return owners.map((owner) => table.directory.uniqueNameOf(owner) ?? "LOGIN").join("+");
    },
  });
  // A student may only seem to have no submission because a cell in her row is unreadable.
  for (const { key, row, problem } of table.students)
    if (problem && !attempts.has(key))
      lost.set(key, { open: `${labelOfRow(row)} has no grade yet. ${problem}`, mayOwn: [] });
  return { students, lost };
}
