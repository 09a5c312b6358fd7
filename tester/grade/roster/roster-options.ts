/** Reads the tables that the options name, and reports what it used. */
import { Roster, type RosterOptions } from "./roster";
import { spreadsheetIn } from "./spreadsheet";
import { RowError, TableError } from "./table/sheet";
import type { TableSource } from "./table/table";
import { counted } from "../../base/text/counted";
import { UsageError } from "../../base/usage-error";
import { type Listener, tellSummary, warnOfAll } from "../listener";

/** Turns an error in a table into a sentence about its file. @param kind the kind of table @throws UsageError */
export function explainingErrors<T>(file: string, kind: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof RowError) throw new UsageError(`${file}, ${error.message}.`);
    if (error instanceof TableError) throw new UsageError(`${file} can't be used as a ${kind}: ${error.message}.`);
    throw error;
  }
}

const GUESSED_ENCODING =
  "The file isn't in UTF-8, so it was read as Windows-1252. If names look wrong, save it as “CSV UTF-8”.";

/** Reads a table from a file. `cautions` also warns if the encoding was guessed. @throws UsageError */
export function readTable<T extends { summary: readonly string[]; cautions?: readonly string[] }>(
  file: string,
  kind: string,
  read: (source: TableSource) => T,
): { table: T; summary: readonly string[]; cautions: string[] } {
  return explainingErrors(file, kind, () => {
    const { source, isLegacy } = spreadsheetIn(file);
    const table = read(source);
    const { summary, cautions = [] } = table;
    return { table, summary, cautions: [...(isLegacy ? [GUESSED_ENCODING] : []), ...cautions] };
  });
}

/** Reads the roster, if a file is given. @throws UsageError if the file isn't a valid roster */
export function rosterFrom(file: string | undefined, options: RosterOptions, listener: Listener): Roster | undefined {
  if (file === undefined) return undefined;
  const { table: roster, summary, cautions } = readTable(file, "roster", (source) => new Roster(source, options));
  tellSummary(`Roster ${file}: ${counted(roster.students.length, "student")}.`, summary, listener.note);
  warnOfAll("In the roster:", cautions, listener);
  return roster;
}
