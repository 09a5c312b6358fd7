/**
 * Catches an instructor who grades the wrong download: its names mention other lab parts than the graded ones, such as
 * "lab3" when 2A is graded.
 */
import { shownLine } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { describeParts } from "../folder/one-assignment";
import { partsNamedBy, chooseTargetColumns, readTitle } from "../formats/gradebook-targets";
import { someNames, type HandedIn } from "../intake/handed-in";
import { warning, type Listener } from "../listener";
import type { Gradebook } from "../roster/gradebook-rows";
import { inQuotes } from "../roster/table/sheet";
import type { Column } from "../roster/table/table";
import { collectForLabs, hasCodeFor } from "../candidate/for-labs";
import type { Grading } from "./resolve-options";
import { reopenRows } from "../intake/ledger";
import { shellWord } from "../students/match/match";
import type { Ledger } from "../stages/ledger";

interface Assignment {
  parts: readonly string[];
  book: Gradebook | undefined;
  gradebookColumn?: string | undefined;
}

/**
 * Returns the assignment's title: the one that the platform gives, or else the prefix that most submissions' names
 * share.
 */
function assignmentOf({ name, assignment, start = "" }: HandedIn): string {
  return assignment ?? (name.startsWith(start) ? start : "");
}

/**
 * Whether the work is another assignment's, unless the instructor says otherwise: the platform itself gives that title,
 * or the gradebook has another column for the lab parts in `named`.
 */
function needsConfirmation(
  named: readonly string[],
  isPlatformTitle: boolean,
  { book, parts, gradebookColumn }: Assignment,
): boolean {
  if (gradebookColumn !== undefined) return false;
  if (book === undefined) return isPlatformTitle;
  const [filled, second] = chooseTargetColumns(book, parts, undefined);
  const isColumnOfNamedParts = (column: Column): boolean =>
    column !== filled.column && column.meaning === undefined && partsNamedBy(column, parts).join() === named.join();
  // If several columns are filled, --gradebook-column couldn't confirm them, so the caller only warns.
  return second === undefined && (isPlatformTitle || book.table.columns.some(isColumnOfNamedParts));
}

/**
 * Warns of submissions whose names mention other lab parts. Names alone are no proof, because a course may renumber its
 * labs or use one repository all term.
 *
 * @throws UsageError if the platform or the gradebook shows that they belong to another assignment
 */
export function checkAssignment(submissions: readonly HandedIn[], graded: Assignment, listener: Listener): void {
  for (const [title, own] of Map.groupBy(submissions, assignmentOf)) {
    const named = partsNamedBy({ name: title }, graded.parts);
    if (named.length === 0 || named.some((part) => graded.parts.includes(part))) continue;
    const names = someNames(own.map(({ name }) => name));
    const problem = `You are grading ${describeParts(graded.parts)}, but the download has work for ${inQuotes(title)}: ${names}.`;
    const { isClear, namesSeveral } = readTitle(title, graded.parts);
    const isPlatformTitle = own[0].assignment !== undefined && (isClear || namesSeveral);
    if (!needsConfirmation(named, isPlatformTitle, graded)) warning(listener).result(problem);
    else
      throw new UsageError(
        shownLine(`${problem} Correct the download or --labs, or confirm the column with --gradebook-column.`),
      );
  }
}

/**
 * A course may number its labs differently, so that its "Lab 3A" is our Lab 2A. Every correct program would then get
 * 0. So a lab part that only the assignment's title has chosen gets no grades while no submission has its files.
 *
 * Withholds every grade if that is so.
 */
export function withTitleChecked(ledger: Ledger, { labs, memory }: Grading): Ledger {
  const title = memory.sources.labs === "download" ? memory.assignment?.title : undefined;
  if (title === undefined || ledger.submissions.every(({ open }) => open !== undefined)) return ledger;
  const isHandedIn = (lab: string): boolean =>
    ledger.submissions.some(({ path }) => hasCodeFor(collectForLabs(path, [lab]), lab));
  const lacking = labs.filter((lab) => !isHandedIn(lab));
  if (lacking.length === 0) return ledger;
  const open = `The title ${inQuotes(title)} chose ${describeParts(lacking)}, but no submission has its files. Name the lab parts with --labs. If you number your labs differently, also add --gradebook-column ${shellWord(title)}`;
  const submissions = ledger.submissions.map((each) => ({ ...each, open, openKind: "lab parts" as const }));
  const rows = reopenRows(ledger.rows, new Map(submissions.map(({ name }) => [name, open])));
  return { ...ledger, submissions, rows };
}
