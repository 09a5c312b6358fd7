/** Reads the gradebook that `--gradebook` names, or the copy that a graded folder keeps. */
import { summaryOf, type GradebookOptions } from "../formats/gradebook";
import { tellSummary, warning, warnOfAll, type Listener } from "../listener";
import { asRoster, openGradebook, type Gradebook, type GradebookRowOptions } from "../roster/gradebook-rows";
import type { Roster, RosterOptions } from "../roster/roster";
import { explainingErrors, readTable } from "../roster/roster-options";
import { TableError } from "../roster/table/sheet";
import type { Column } from "../roster/table/table";
import { RosterTimes, type Times } from "../roster/table/times";
import type { Listing } from "../students/enrollment";
import { signatureOf } from "../students/join/join";
import { UsageError } from "../../base/usage-error";
import { statusExtensions } from "../roster/table/status-column";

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
  warnOfAll("In the gradebook:", cautions, listener);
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
  warnOfAll("The gradebook also serves as the roster:", notes, listener);
  for (const note of zoneNotes) listener.note(note);
  return { ...facts, table: "gradebook" };
}

/**
 * Returns a gradebook's times and extensions by the signature of their rows. They count where the roster has none.
 *
 * @throws UsageError if they are unreadable, and a penalty depends on them
 */
export function timesIn(
  book: Gradebook,
  roster: Roster,
  options: RosterOptions,
  listener: Listener,
): Map<string, Times> {
  if (options.dueMs === undefined) return new Map();
  try {
    const { students } = asRoster(book, { ...options, isBesideRoster: true });
    return new Map(students.map((student) => [signatureOf(student), student]));
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    const hasTimes = roster.students.some(({ submittedAtMs }) => submittedAtMs !== undefined);
    if (options.percentADay && (!hasTimes || hasExtensions(book)))
      throw new UsageError(`The late days depend on the gradebook, so correct its times: ${error.message}.`);
    warning(listener).note(`The gradebook's times are ignored: ${error.message}.`);
    return new Map();
  }
}

function hasExtensions({ table }: Gradebook): boolean {
  const isFilled = table.columnsOf("extension").some((column) => table.hasCell(column, /[1-9]/));
  const differs = (column: Column): boolean => new Set(table.rows.map((row) => table.peek(row, column))).size > 1;
  return isFilled || table.columnsOf("deadline").some(differs) || statusExtensions(table, table.rows).some(Boolean);
}
