/** Finds the students who have submitted more than the download has, according to an export. */
import { indexBy } from "../../base/group-by";
import { cellsIn, type GradebookOptions } from "../formats/gradebook";
import type { Gradebook } from "../roster/gradebook-rows";
import { statusIn } from "../roster/table/status-column";
import { signatureOf } from "../students/join";
import type { StudentRow } from "../students/row";

const NEWER_ATTEMPT = "has an ungraded attempt on the platform (if it is graded here, empty that cell in the export)";
const BY_TEAMMATE = "has a teammate with an ungraded attempt on the platform";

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
  const replaced = new Set<string>();
  const checked = rows.map((row): StudentRow => {
    const own = row.gradebook && exported.get(signatureOf(row.gradebook));
    if (own === undefined || row.isWaiting || !row.listedBy.includes(listing)) return row;
    const awaited = columns.map(({ points }) => points.awaitedAt(own));
    if (row.submissions.length > 0) {
      const was = earlier.get(row.key);
      const is = { ...row, awaited: awaited.some(Boolean) ? awaited.join(";") : undefined };
      if (was === undefined || !hasResubmitted(was, is)) return is;
      replaced.add(attemptOf(row));
      return { ...row, awaited: was.awaited, outdated: NEWER_ATTEMPT };
    }
    // A roster's status may have set the flag.
    const hasSubmitted = statusIn(book.table, own)?.hasSubmitted || (listing === "roster" && row.isMissing);
    const isMissing = columns.some((cells, i) => !cells.isClosed(own) && (hasSubmitted || awaited[i] !== undefined));
    return { ...row, isMissing: isMissing || undefined };
  });
  return checked.map((row) => (replaced.has(attemptOf(row)) ? { ...row, outdated: row.outdated ?? BY_TEAMMATE } : row));
}

function attemptOf({ submissions }: StudentRow): string {
  return submissions.flatMap(({ name, hash }) => [name, hash]).join();
}

/** If points that wait for a new grade have appeared since the last grading, her attempt must be new too. */
function hasResubmitted(was: StudentRow, is: StudentRow): boolean {
  const isSameAttempt = was.gradedWith !== undefined && attemptOf(was) === attemptOf(is);
  return isSameAttempt && Boolean(is.awaited) && is.awaited !== was.awaited;
}
