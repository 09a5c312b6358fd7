/** Finds the students who have submitted more than the download has, according to an export. */
import { indexBy } from "../../base/group-by";
import { cellsIn, type GradebookOptions } from "../formats/gradebook";
import type { Gradebook } from "../roster/gradebook-rows";
import { statusIn } from "../roster/table/status-column";
import { signatureOf } from "../students/join";
import type { StudentRow } from "../students/row";

const NEWER_ATTEMPT = "has an ungraded attempt on the platform (if it is graded here, empty that cell in the export)";

/** @param before the table of the last grading */
export function withAwaitedWork(
  rows: readonly StudentRow[],
  before: readonly StudentRow[],
  book: Gradebook,
  options: GradebookOptions,
): StudentRow[] {
  const columns = cellsIn(book, options);
  const exported = new Map(book.entries.map(({ person, rows: [row] }) => [signatureOf(person), row]));
  const listing = rows.some(({ listedBy }) => listedBy.includes("roster")) ? "roster" : "gradebook";
  const earlier = indexBy(before, "key");
  return rows.map((row) => {
    const own = row.gradebook && exported.get(signatureOf(row.gradebook));
    if (own === undefined || row.isWaiting || !row.listedBy.includes(listing)) return row;
    const awaited = columns.map((cells) => cells.awaitedAt(own));
    if (row.submissions.length > 0)
      return withResubmission(row, earlier.get(row.key), awaited.some(Boolean) ? awaited.join(";") : "");
    const hasSubmitted = statusIn(book.table, own)?.hasSubmitted;
    return hasSubmitted || awaited.some((each) => each !== undefined) ? { ...row, isMissing: true } : row;
  });
}

function attemptOf({ submissions }: StudentRow): string {
  return submissions.flatMap(({ name, hash }) => [name, hash]).join();
}

/** If points that wait for a new grade have appeared since the last grading, her attempt must be new too. */
function withResubmission(row: StudentRow, was: StudentRow | undefined, awaited: string): StudentRow {
  const isSameAttempt = was?.gradedWith && attemptOf(was) === attemptOf(row);
  if (!isSameAttempt || awaited === "" || awaited === was.awaited) return { ...row, awaited: awaited || undefined };
  return { ...row, awaited: was.awaited, outdated: NEWER_ATTEMPT };
}
