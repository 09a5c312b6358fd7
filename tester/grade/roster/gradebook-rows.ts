/** Reads the students of a gradebook that a platform exported. */
import { groupsBy, unique } from "../../base/lists";
import { labNames } from "../../course/registry";
import { participantNumberOf } from "../platforms/platform";
import { normalizeHandle } from "./spellings";
import { readTimesAndDialect, groupingOf, type Enrolled, type RosterFacts, type RosterOptions } from "./roster";
import { IDENTITY } from "./table/columns";
import { LabNames } from "./table/lab-columns";
import { accountOf, NO_PERSON, parsePerson, type Person } from "./table/person";
import { checkMostRowsAreReadable, type Row } from "./table/sheet";
import { Table, type Column, type TableSource } from "./table/table";
import { RosterTimes } from "./table/times";

export interface GradebookRowOptions {
  /** The graded lab parts, which choose among columns such as `Team (2A)` and `Team (2B)`. */
  parts: readonly string[];
  /** The key of a bug hunt, which has no teams. */
  hunt?: string | undefined;
  /** The column with the submissions' names. */
  gradebookStudent?: string | undefined;
}

export interface GradebookEntry {
  person: Person;
  /** What a roster is compared with: the person, or only the column that --gradebook-student names. */
  compared: Person;
  /** A student may be listed once for each section. */
  rows: readonly Row[];
}

export interface Gradebook {
  table: Table;
  /** The column that --gradebook-student names. */
  student: Column | undefined;
  entries: readonly GradebookEntry[];
  /** The file isn't in Unicode, so its names may be misread. */
  isLegacy?: boolean;
}

/** @throws TableError */
export function openGradebook(exported: TableSource, options: GradebookRowOptions): Gradebook {
  const { gradebookStudent: name, parts, hunt } = options;
  const table = new Table(exported, name === undefined ? [] : [name]);
  if (hunt === undefined) new LabNames({ graded: parts, all: labNames() }).selectColumnsForGradedLabs(table);
  const student = name === undefined ? undefined : table.columnNamed(name);
  const listed = table.rows.flatMap((row) => parseEntry(table, row, student));
  const entries = groupsBy(listed, identityOf).map((repeats) => ({
    ...repeats[0],
    rows: repeats.flatMap(({ rows }) => rows),
  }));
  return { table, student, entries: student === undefined ? entries : withSubmissionNames(entries, table, student) };
}

/** Returns what the rows of one student share. A name isn't enough, because two students may have the same. */
function identityOf({ person, rows }: GradebookEntry): string | Row {
  return person.id === "" && person.login === "" ? rows[0] : JSON.stringify({ ...person, section: "" });
}

/**
 * Returns the entry for one row, or none for a row that isn't a student, such as the maximum points. A handle is an id
 * or a login.
 *
 * @param student the column that --gradebook-student names
 */
function parseEntry(table: Table, row: Row, student: Column | undefined): GradebookEntry[] {
  const person = parsePerson(table, row);
  if (person === undefined && IDENTITY.some((meaning) => table.columnsOf(meaning).length > 0)) return [];
  const text = student === undefined ? "" : table.text(row, student);
  // The usual case: the row's own columns identify the student, and --gradebook-student adds nothing to them.
  if (person !== undefined && (student === undefined || (student.meaning === "id" && text === person.participant)))
    return [{ person, compared: person, rows: [row] }];
  if (person === undefined && text === "") return [];
  // In a language that we don't know, only the instructor can say which column has Moodle's participant identifiers.
  const account = accountOf(table, row, "");
  const handles = [text, text === account?.participant ? participantNumberOf(account) : ""].filter(Boolean);
  const compared = { ...NO_PERSON, name: student?.meaning === "name" ? text : "", handles };
  const known = person ?? { ...NO_PERSON, login: text };
  return [{ person: { ...known, handles: unique([...known.handles, ...handles]) }, compared, rows: [row] }];
}

/** A value that only one student has in the chosen column is the name of that student's submission. */
function withSubmissionNames(entries: readonly GradebookEntry[], table: Table, student: Column): GradebookEntry[] {
  const textOf = ({ rows }: GradebookEntry): string => table.text(rows[0], student);
  const holders = Map.groupBy(entries, (entry) => normalizeHandle(textOf(entry)));
  return entries.map((entry) => {
    const text = textOf(entry);
    if (text === "" || holders.get(normalizeHandle(text))!.length > 1) return entry;
    const submissionNames = unique([...entry.person.submissionNames, text]);
    return { ...entry, person: { ...entry.person, submissionNames } };
  });
}

/** Reads a gradebook's times, teams and dialects as a roster's. @throws TableError */
export function asRoster(
  { table, entries }: Gradebook,
  options: RosterOptions,
): RosterFacts & { notes: string[]; zoneNotes: string[] } {
  const times = new RosterTimes(table, options);
  const students = entries.map(({ person, rows: [row] }): Enrolled => ({
    ...person,
    ...readTimesAndDialect(table, row, times),
  }));
  checkMostRowsAreReadable(students);
  return {
    students,
    grouping: options.isIndividual ? "none" : groupingOf(table),
    notes: times.cautions,
    zoneNotes: times.zoneNotes,
  };
}
