/** Reads the gradebook that `--gradebook` names, or the copy that a graded folder keeps. */
import { summaryOf, type GradebookOptions } from "../formats/gradebook";
import { tellSummary, warning, type Listener } from "../listener";
import { asRoster, openGradebook, type Gradebook, type GradebookRowOptions } from "../roster/gradebook-rows";
import type { RosterOptions } from "../roster/roster";
import { explainingErrors, readTable } from "../roster/roster-options";
import { TableError } from "../roster/table/sheet";
import type { Column } from "../roster/table/table";
import { RosterTimes, type Times } from "../roster/table/times";
import type { Listing } from "../students/enrollment";
import { signatureOf } from "../students/join";
import { UsageError } from "../../base/usage-error";
import { statusExtensions } from "../roster/table/status-column";
import { type LateRule } from "../time/deadline";
import { TIMES } from "../roster/table/columns";

export type BookOptions = GradebookOptions & GradebookRowOptions;

/** Reads a gradebook, and checks that it can be filled in. @throws UsageError */
export function gradebookFrom(
  file: string,
  options: BookOptions,
  listener: Listener,
  reading?: RosterOptions,
): Gradebook {
  const { table, summary, cautions } = readTable(file, "gradebook", (source) => {
    const book = openGradebook(source, options);
    return { book, summary: summaryOf(book, options, reading && timeColumnsIn(book, reading)) };
  });
  tellSummary(`Gradebook ${file}:`, summary, listener.note);
  tellSummary("In the gradebook:", cautions, warning(listener).note);
  return table.book;
}

/** An error in these columns is reported later, when their times are read. */
function timeColumnsIn({ table }: Gradebook, reading: RosterOptions): Column[] {
  try {
    return reading.dueMs === undefined ? [] : new RosterTimes(table, reading).columns;
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    return [];
  }
}

/** Reads a gradebook as the list of the class, for a command without a roster. @throws UsageError */
export function listingOf(file: string, book: Gradebook, options: RosterOptions, listener: Listener): Listing {
  const { notes, zoneNotes, ...facts } = explainingErrors(file, "roster", () => asRoster(book, options));
  tellSummary("The gradebook also serves as the roster:", notes, warning(listener).note);
  for (const note of zoneNotes) listener.note(note);
  return { ...facts, table: "gradebook" };
}

/**
 * Returns a gradebook's times by the signature of their rows. Beside a roster, they only check its submission times and
 * add to its extensions, so a bad one stops a grade only if an extension would be lost.
 *
 * @throws UsageError
 */
export function timesIn(
  book: Gradebook,
  options: RosterOptions & Partial<LateRule>,
  listener: Listener,
): Map<string, Times> {
  if (options.dueMs === undefined || !TIMES.some((meaning) => book.table.columnsOf(meaning).length > 0))
    return new Map();
  try {
    const { students } = asRoster(book, { ...options, isBesideRoster: true });
    listener.note(
      "The gradebook's submission times only check the roster's. Its extensions count where the roster has none.",
    );
    return new Map(students.map((student) => [signatureOf(student), student]));
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    if (options.percentADay && hasExtensions(book))
      throw new UsageError(`The gradebook has extensions, so correct its times in that file: ${error.message}.`);
    warning(listener).note(`The gradebook's times can't be compared with the roster's: ${error.message}.`);
    return new Map();
  }
}

function hasExtensions({ table }: Gradebook): boolean {
  const isFilled = table.columnsOf("extension").some((column) => table.hasCell(column, /[1-9]/));
  const differs = (column: Column): boolean => new Set(table.rows.map((row) => table.peek(row, column))).size > 1;
  return isFilled || table.columnsOf("deadline").some(differs) || statusExtensions(table, table.rows).some(Boolean);
}
