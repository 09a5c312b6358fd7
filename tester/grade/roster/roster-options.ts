/**
 * Loads the roster or the gradebook that a command's options name, turns their errors into messages, and reports which
 * columns were used.
 */
import { basename } from "node:path";
import { Roster, type RosterOptions } from "./roster";
import { readSpreadsheet } from "./spreadsheet";
import { RowError, TableError } from "./table/sheet";
import type { TableSource } from "./table/table";
import { keepOutOfGit } from "../../base/private-files";
import { teamKey } from "./table/person";
import { counted } from "../../base/text/counted";
import { UsageError } from "../../base/usage-error";
import { type Listener, type Notice, noteSummary, warnOfAll } from "../listener";
import { stringify } from "csv-stringify/sync";
import type { ListedPerson } from "../platforms/platform";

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
  const csv = stringify([["name", "id", "login", "section", "team"], ...rows], { quoted: true });
  return withTableErrors("The download's list of students", "roster", () => new Roster(csv, options));
}
