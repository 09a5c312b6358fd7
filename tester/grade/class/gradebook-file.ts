/**
 * Reads the gradebook, the table of grades exported from the course platform: the file that `--gradebook` names, or the
 * copy saved in the output folder. It can also supply the class list, submission times and extensions.
 */
import { checkAndSummarizeGradebook, type GradebookOptions } from "../formats/gradebook";
import { noteSummary, warnOfAll, type Listener } from "../listener";
import { asRoster, openGradebook, type Gradebook, type GradebookRowOptions } from "../roster/gradebook-rows";
import type { RosterOptions } from "../roster/roster";
import { withTableErrors, readTable, tableHeading } from "../roster/roster-options";
import { TableError } from "../roster/table/sheet";
import type { Column } from "../roster/table/table";
import { RosterTimes } from "../roster/table/times";
import type { ExportedTimes, Listing } from "../students/enrollment";
import { signatureOf } from "../students/join/join";
import { deadlineOf } from "../time/deadline";

export type BookOptions = GradebookOptions & GradebookRowOptions;

/** Reads a gradebook, and checks that it can be filled in. @throws UsageError */
export function loadGradebook(
  file: string,
  options: BookOptions,
  listener: Listener,
  rosterOptions?: RosterOptions,
): Gradebook {
  const { table, summary, cautions } = readTable(file, "gradebook", (source, encoding) => {
    const book = { ...openGradebook(source, options), ...encoding };
    return {
      book,
      summary: checkAndSummarizeGradebook(book, options, rosterOptions && timeColumnsIn(book, rosterOptions)),
    };
  });
  noteSummary({ ...tableHeading("Gradebook", file), details: summary }, listener);
  warnOfAll("In the gradebook:", cautions, listener);
  const zoneNote = table.book.table.platform.table?.zoneNote;
  if (zoneNote && rosterOptions?.isBesideRoster && rosterOptions.dueMs !== undefined) listener.note(zoneNote);
  return table.book;
}

/** Returns the columns of times and extensions. An error in them is reported later, when their times are read. */
function timeColumnsIn({ table }: Gradebook, rosterOptions: RosterOptions): Column[] {
  const times = catchTableError(() => new RosterTimes(table, rosterOptions));
  return times instanceof TableError ? [] : times.columns;
}

/** Reads a gradebook as the list of the class, for a command without a roster. @throws UsageError */
export function readGradebookAsRoster(
  file: string,
  book: Gradebook,
  options: RosterOptions,
  listener: Listener,
): Listing {
  const { notes, zoneNotes, ...facts } = withTableErrors(file, "roster", () => asRoster(book, options));
  warnOfAll("The gradebook also serves as the roster:", notes, listener);
  for (const note of zoneNotes) listener.note(note);
  return { ...facts, table: "gradebook" };
}

/**
 * Returns a gradebook's times and extensions, keyed by each row's signature (the fields that identify its student).
 * A time counts only where the roster has none, so an unreadable row's error is stored until a grade needs that row.
 */
export function readGradebookTimes(
  { table, entries }: Gradebook,
  file: string,
  options: RosterOptions,
): Map<string, ExportedTimes> {
  if (options.dueMs === undefined) return new Map();
  const times = catchTableError(() => new RosterTimes(table, { ...options, isBesideRoster: true }));
  return new Map(
    entries.map(({ person, rows: [row] }): [string, ExportedTimes] => {
      const own = times instanceof TableError ? times : catchTableError(() => times.readRow(row));
      if (own instanceof TableError) return [signatureOf(person), { extension: "", error: `${file}, ${own.message}.` }];
      return [signatureOf(person), { ...own, ownDueMs: own.extension === "" ? undefined : deadlineOf(own, options) }];
    }),
  );
}

function catchTableError<T>(read: () => T): T | TableError {
  try {
    return read();
  } catch (error) {
    if (error instanceof TableError) return error;
    throw error;
  }
}
