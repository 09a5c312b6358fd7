/**
 * Loads the roster or the gradebook that a command's options name, turns their errors into messages, and reports which
 * columns were used.
 */
import { basename } from "node:path";
import { stringify } from "csv-stringify/sync";
import { Roster, type RosterOptions } from "./roster";
import { RowError, TableError } from "./table/sheet";
import type { TableSource } from "./table/table";
import { keepOutOfGit } from "../../base/private-files";
import { teamKey } from "./table/person";
import { counted } from "../../base/text/counted";
import { UsageError } from "../../base/usage-error";
import { type Listener, type Notice, noteSummary, warnOfAll } from "../listener";
import type { ListedPerson } from "../platforms/platform";
import { readFileUpTo, decodeTextFile } from "../../base/platform/text-file";
import { readWorkbookSheets } from "./table/workbook";

/** Turns an error in a table into a sentence about its file. @param kind the kind of table @throws UsageError */
export function withTableErrors<T>(file: string, kind: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof RowError) throw new UsageError(`${file}, ${error.message}.`);
    if (error instanceof TableError) throw new UsageError(`${file} can't be used as a ${kind}: ${error.message}.`);
    throw error;
  }
}

const LEGACY_ENCODING =
  "The file isn't in UTF-8, so it was read as Windows-1252. If names look wrong, save it as “CSV UTF-8”.";

/** Reads a table from a file. `cautions` also warns if the file isn't in Unicode. @throws UsageError */
export function readTable<T extends { summary: readonly string[]; cautions?: readonly string[] }>(
  file: string,
  kind: string,
  read: (source: TableSource, file: { isLegacy: boolean }) => T,
): { table: T; summary: readonly string[]; cautions: string[] } {
  keepOutOfGit(file);
  return withTableErrors(file, kind, () => {
    const { source, isLegacy } = readSpreadsheet(file);
    const table = read(source, { isLegacy });
    const { summary, cautions = [] } = table;
    return { table, summary, cautions: [...(isLegacy ? [LEGACY_ENCODING] : []), ...cautions] };
  });
}

/**
 * Returns the heading of a table's summary. Its key has only the file's base name, so that the summary isn't printed
 * again just because the path differs.
 */
export function tableHeading(kind: string, file: string, count?: string): Pick<Notice, "text" | "key" | "topic"> {
  const end = count === undefined ? "" : ` ${count}.`;
  const topic = `${kind} ${basename(file)}:`;
  return { text: `${kind} ${file}:${end}`, key: topic + end, topic };
}

/** Reads the roster, if a file is given. @throws UsageError if the file isn't a valid roster */
export function loadRoster(file: string | undefined, options: RosterOptions, listener: Listener): Roster | undefined {
  if (file === undefined) return undefined;
  const {
    table: roster,
    summary,
    cautions,
  } = readTable(file, "roster", (source, encoding) => new Roster(source, { ...options, ...encoding }));
  const count = counted(roster.students.length, "student");
  noteSummary({ ...tableHeading("Roster", file, count), details: summary }, listener);
  warnOfAll("In the roster:", cautions, listener);
  return roster;
}

/** Returns the roster of a download that lists its own class. @throws UsageError */
export function rosterFromDownload(
  people: readonly ListedPerson[] | undefined,
  options: RosterOptions,
): Roster | undefined {
  if (people === undefined) return undefined;
  const teams = Map.groupBy(people, ({ team = "" }) => teamKey(team));
  const rows = people.map(({ name, id, login, section = "", team = "", folder }) => [
    name,
    id,
    login,
    section,
    team === "" || teams.get(teamKey(team))!.every((each) => each.folder === folder) ? team : `${team} (${folder})`,
  ]);
  // A table's first cell marks a comment or a summary, such as "Total". Here, every row is a student.
  const cells = [["name", "id", "login", "section", "team"], ...rows].map((row) => ["", ...row]);
  const csv = stringify(cells, { quoted: true });
  return withTableErrors("The download's list of students", "roster", () => new Roster(csv, options));
}

const FILE_BYTES_MAX = 16 * 2 ** 20;

/** File signatures, in hex. */
const ZIP = /^504b0[35]0[46]/;
const OLD_OFFICE = /^d0cf11e0/;
const BYTE_ORDER_MARK = /^(efbbbf|fffe|feff)/;

interface Spreadsheet {
  /** CSV text keeps its byte order mark, so that a gradebook can be written back unchanged. */
  source: TableSource;
  /** The file isn't in Unicode, so its names may be misread. */
  isLegacy: boolean;
}

/**
 * Opens the file of a table: CSV in any encoding, or an Excel workbook.
 *
 * Supporting more legacy encodings would need an option, because the bytes don't identify them. Supporting `.xls` and
 * `.ods` would need a size limit.
 *
 * @throws FileError, TableError
 */
export function readSpreadsheet(file: string): Spreadsheet {
  const bytes = readFileUpTo(file, FILE_BYTES_MAX);
  const start = bytes.toString("hex", 0, 4);
  if (ZIP.test(start)) return { source: readWorkbookSheets(bytes), isLegacy: false };
  if (OLD_OFFICE.test(start))
    throw new TableError("it is an old .xls workbook or is password-protected: save it as .xlsx or as “CSV UTF-8”");
  const { text, encoding } = decodeTextFile(bytes, file);
  return {
    source: BYTE_ORDER_MARK.test(start) ? `\uFEFF${text}` : text,
    isLegacy: encoding === "windows-1252",
  };
}
