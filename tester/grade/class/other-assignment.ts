/** Notices a download whose names say that it is for other lab parts than the graded ones. */
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { partsInWords } from "../folder/one-assignment";
import { partsNamedBy, targetsIn } from "../formats/gradebook-targets";
import { someNames, type HandedIn } from "../intake/handed-in";
import { warning, type Listener } from "../listener";
import type { Gradebook } from "../roster/gradebook-rows";
import { inQuotes } from "../roster/table/sheet";
import type { Column } from "../roster/table/table";
import { groupBy } from "../../base/group-by";

interface Assignment {
  parts: readonly string[];
  book: Gradebook | undefined;
  gradebookColumn?: string | undefined;
}

/** Unless the platform names the assignment, it is the start that most names share. */
function assignmentOf({ name, assignment, start = "" }: HandedIn): string {
  return assignment ?? (name.startsWith(start) ? start : "");
}

/** Whether the gradebook has a column for these lab parts, but another one would get the grades unasked. */
function hasOwnColumn(named: readonly string[], { book, parts, gradebookColumn }: Assignment): boolean {
  if (book === undefined || gradebookColumn !== undefined) return false;
  const [filled, second] = targetsIn(book, parts, undefined);
  const isTheirs = (column: Column): boolean =>
    column !== filled.column && column.meaning === undefined && partsNamedBy(column, parts).join() === named.join();
  // No option could confirm several columns.
  return second === undefined && book.table.columns.some(isTheirs);
}

/**
 * A course may number its labs anew, or keep one repository all term, so the names alone only get a warning.
 *
 * @throws UsageError if the gradebook shows that they belong to another assignment
 */
export function checkAssignment(submissions: readonly HandedIn[], graded: Assignment, listener: Listener): void {
  for (const [title, own] of groupBy(submissions, assignmentOf)) {
    const named = partsNamedBy({ name: title }, graded.parts);
    if (named.length === 0 || named.some((part) => graded.parts.includes(part))) continue;
    const names = someNames(own.map(({ name }) => name));
    const problem = `You are grading ${partsInWords(graded.parts)}, but the download has work for ${inQuotes(title)}: ${names}.`;
    if (!hasOwnColumn(named, graded)) warning(listener).result(problem);
    else
      throw new UsageError(
        shownLine(`${problem} Correct the download or --labs, or confirm the column with --gradebook-column.`),
      );
  }
}
