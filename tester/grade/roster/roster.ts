/**
 * Parses the roster of a class, a CSV file or a workbook with one row for each student: names, ids, logins, and
 * optionally teams, submission times and extensions.
 */
import { without } from "../../base/lists";
import { labNames } from "../../course/registry";
import { Directory } from "../students/match/directory";
import { normalizeHandle } from "./spellings";

import { LabNames } from "./table/lab-columns";
import { PERSONAL, parsePerson, teamColumns, type Person, isNoTeam } from "./table/person";
import {
  checkMostRowsAreReadable,
  inQuotes,
  readSkippingBadCells,
  RowError,
  TableError,
  type Row,
} from "./table/sheet";
import { quotedList, Table, type TableSource } from "./table/table";
import type { TimeOptions } from "./table/time-column";

import { RosterTimes, type Times, type UnreadColumn } from "./table/times";
import { listUnder } from "../listener";

/** A student of the class. */
export interface Enrolled extends Person, Times {
  /** The student's dialect of Raft, or "" for the course's default. */
  dialect: string;
  /** The commit whose time the row has, or its first digits. */
  commit?: string;
  /** The address of her git repository. */
  repository?: string;
  hasNamesake?: true | undefined;
  /** The student's key in the table of students. */
  key?: string;
  /** Set if only the gradebook or an earlier grading knows the student, although there is a roster. */
  isOffRoster?: boolean;
  /** The team in the gradebook, even if the roster's teams count. Undefined if it doesn't list the student. */
  exportedTeam?: string | undefined;
  /** The team with which a former student had a grade. It still shares the work that the student handed in. */
  formerTeam?: string | undefined;
  /** The student's submission time in the gradebook, if there is also a roster. */
  exportedAtMs?: number | undefined;
  /** A sentence, if the student's times in that gradebook are unreadable. */
  exportError?: string | undefined;
}

/** What a table says about a class. */
export type RosterFacts = Pick<Roster, "students" | "grouping" | "isLegacy">;

/** The students whom submissions are matched to. */
export type Enrollment = RosterFacts & { directory: Directory<Enrolled> };

/** Matches staff roles. Anyone with another role counts as a student. */
const STAFF =
  /^(h?ta$|head ta|teach|instruct|tutor|grader|reader|observer|designer|admin|manager|staff|non-editing|trainer|dozent|enseignant|profes)/i;

interface RosterRow {
  row: Row;
  student: Enrolled;
}

export interface RosterOptions extends TimeOptions {
  /** The assignment is for single students, even if the roster has teams. */
  isIndividual?: boolean;
  /** A student whose row has a problem is listed with it, instead of making the table unusable. */
  keepsProblems?: boolean;
  /** The file isn't in Unicode, so its names may be misread. */
  isLegacy?: boolean;
}

export class Roster {
  readonly students: readonly Enrolled[];
  /** Messages that report which parts of the file were used and which were ignored. */
  readonly summary: readonly string[];
  /** Messages about what may be a mistake in the file. */
  readonly cautions: readonly string[];
  readonly directory: Directory<Enrolled>;
  /** The time columns that weren't parsed. Each has one cell per student, in the order of `students`. */
  readonly unreadTimes: readonly UnreadColumn[];
  /** All team columns, with one cell per student, if any of them names a lab part. */
  readonly labTeams: readonly UnreadColumn[];
  /** Whether it has extensions or submission times that name no lab part. */
  readonly hasGeneralTimes: boolean;
  /** What the students' `team` field means. A column named "Group" may list teams or just tutorial groups. */
  readonly grouping: "teams" | "groups" | "none";
  readonly isLegacy?: boolean | undefined;

  /** @throws TableError */
  constructor(source: TableSource, options: RosterOptions = {}) {
    // An unquoted separator shifts a row's later cells. Such a row becomes a problem of its student instead of an error
    // for the whole table.
    const shiftedRowErrors = new Map<number, RowError>();
    const table = rosterTable(new Table(source, [], shiftedRowErrors));
    if (options.labs !== undefined && !options.isIndividual)
      new LabNames(options.labs).selectColumnsForGradedLabs(table);
    const times = new RosterTimes(table, options);
    const isStaff = (row: Row): boolean => STAFF.test(table.value(row, "role"));
    const all = table.rows.filter((row) => !isStaff(row)).flatMap((row) => parseStudentRow(table, row, times));
    for (const { row, student } of all)
      if (shiftedRowErrors.has(row.number)) student.problem = shiftedRowErrors.get(row.number)!.message;
    const comments = findCommentRows(all);
    const studentRows = without(all, comments);
    if (studentRows.length === 0) throw new TableError("it has no students in it");
    const uniqueRows = withoutRepeats(studentRows);
    this.students = uniqueRows.map(({ student }) => student);
    // Without `keepsProblems`, only the rows with a problem are passed, so a single one makes the check throw.
    checkMostRowsAreReadable(this.students.filter(({ problem }) => options.keepsProblems || problem));
    this.unreadTimes = times.unparsedColumns(uniqueRows.map(({ row }) => row));
    this.labTeams = labTeamsIn(table, uniqueRows);
    this.hasGeneralTimes = times.hasGeneralTimes;
    this.grouping = options.isIndividual ? "none" : groupingOf(table);
    this.isLegacy = options.isLegacy;
    this.directory = new Directory(this.students);
    const meanings = [...PERSONAL, "role", "dialect", "status", "commit", "repository"] as const;
    const used = meanings.flatMap((meaning) => table.columnsOf(meaning));
    const staff = table.rows.filter(isStaff).flatMap((row) => parsePerson(table, row) ?? []);
    this.summary = [
      ...table.summary([...used, ...times.columns, ...(table.platform.table?.flagColumns?.(table) ?? [])]),
      ...listUnder("Left out as staff", quotedList(staff.map((each) => each.name || each.login))),
      ...times.zoneNotes,
    ];
    this.cautions = [
      ...listUnder("Left out as comments", quotedList(comments.map(commentedHandleOf))),
      ...describeOwnerlessCells(table),
      ...times.cautions,
    ];
  }
}

function rosterTable(table: Table): Table {
  const sheet = table.platform.table?.asRoster?.(table);
  return sheet === undefined ? table : new Table([sheet]);
}

/** Returns a row's first cell if that is an id or a login with a leading `#`, and otherwise "". */
function commentedHandleOf({ row, student }: RosterRow): string {
  return student.handles.find((handle) => handle.startsWith("#") && handle === row.cells[0]?.text.trim()) ?? "";
}

/**
 * Returns the rows that are commented out with a leading `#`. If most rows have one, none is a comment, because
 * Brightspace writes it in every row.
 */
function findCommentRows(all: readonly RosterRow[]): RosterRow[] {
  const marked = all.filter(commentedHandleOf);
  return 2 * marked.length <= all.length ? marked : [];
}

export function groupingOf(table: Table): Roster["grouping"] {
  if (teamColumns(table).length > 0) return "teams";
  return table.columnsOf("team").length > 0 ? "groups" : "none";
}

function labTeamsIn(table: Table, studentRows: readonly RosterRow[]): UnreadColumn[] {
  const names = new LabNames({ graded: [], all: labNames() });
  const columns = table.columns.filter((column) => names.meaningOf(column) === "team");
  if (!columns.some((column) => names.namesAssignment(column))) return [];
  return columns.map((column) => ({ name: column.name, cells: studentRows.map(({ row }) => table.peek(row, column)) }));
}

function describeOwnerlessCells(table: Table): string[] {
  const columns = [...table.columnsOf("team"), ...table.columnsOf("dialect")];
  const textsIn = (row: Row): string[] => columns.map((column) => table.peek(row, column)).filter(Boolean);
  const texts = table.rows
    .filter(
      (row) =>
        textsIn(row).length > 0 && !readSkippingBadCells(row, (each) => ({ person: parsePerson(table, each) })).person,
    )
    .flatMap(textsIn);
  return listUnder("Cells ignored, because their rows have no student", quotedList(texts));
}

function parseStudentRow(table: Table, row: Row, times: RosterTimes): RosterRow[] {
  const { person, problem } = readSkippingBadCells(row, (each) => ({ person: parsePerson(table, each) }));
  if (person === undefined) {
    if (problem !== undefined) throw new RowError(problem);
    const orphanTime = times.columns.find((column) => /\d/.test(table.peek(row, column)));
    if (orphanTime !== undefined)
      throw table.errorAt(row, orphanTime, "is in a row without a student: add a name, an id or a login");
    return [];
  }
  const spansSeveralRows = (text: string): boolean =>
    /[\r\n]/.test(text) && text.includes(table.sheet.layout.separator);
  const merged = table.columns.find(
    (column) => column.meaning !== undefined && spansSeveralRows(table.peek(row, column)),
  );
  if (merged !== undefined) throw table.errorAt(row, merged, "spans several rows: look for a missing quotation mark");
  const commit = /^[0-9a-f]{7,}$/.exec(table.value(row, "commit").toLowerCase())?.[0];
  const addresses = table.columnsOf("repository").map((column) => table.peek(row, column));
  const repository = addresses.find((text) => !isNoTeam(text));
  return [
    {
      row,
      student: {
        ...person,
        ...readTimesAndDialect(table, row, times),
        ...(commit && { commit }),
        ...(repository && { repository }),
        ...(problem && { problem }),
      },
    },
  ];
}

/** Returns a row's times and dialect. */
export function readTimesAndDialect(table: Table, row: Row, times: RosterTimes): Times & Pick<Enrolled, "dialect"> {
  return readSkippingBadCells(row, (each) => ({
    ...times.readRow(each),
    dialect: table.value(each, "dialect").toLowerCase(),
  }));
}

/**
 * Merges repeated rows, because a student may be listed once per section. Rows without an id or login aren't merged,
 * since two students may share a name.
 *
 * @throws RowError if two rows share only one of id and login
 */
function withoutRepeats(studentRows: readonly RosterRow[]): RosterRow[] {
  const seen = new Map<string, RosterRow>();
  const sections = new Map<Enrolled, Set<string>>();
  const uniqueRows = studentRows.filter((next) => {
    for (const column of ["id", "login"] as const) {
      if (next.student[column] === "") continue;
      const key = `${column} ${normalizeHandle(next.student[column])}`;
      const first = seen.get(key) ?? next;
      seen.set(key, first);
      if (first === next) continue;
      checkRepeat(first, next, `${column}, ${inQuotes(next.student[column])}`);
      const ownSections = sections.get(first.student) ?? new Set(first.student.section.split(", "));
      sections.set(first.student, ownSections.add(next.student.section));
      return false;
    }
    return true;
  });
  for (const [student, all] of sections) student.section = [...all].filter(Boolean).join(", ");
  return uniqueRows;
}

/** Only the section may differ between a student's rows. @throws RowError if they may be two students' */
function checkRepeat(first: RosterRow, next: RosterRow, shared: string): void {
  const fields = ["id", "login", "name", "team", "dialect", "repository", "extension", "submittedAtMs"] as const;
  const valueOf = ({ student }: RosterRow, field: (typeof fields)[number]): string =>
    normalizeHandle(String(student[field]));
  const field = fields.find((each) => valueOf(first, each) !== valueOf(next, each));
  const what = field === "submittedAtMs" ? "submission time" : field;
  const problem = `rows ${first.row.number} and ${next.row.number} have the same ${shared}, but a different ${what}: keep one row for each student`;
  if (field === "id" || field === "login") throw new RowError(problem);
  if (field !== undefined || next.student.problem) first.student.problem ??= next.student.problem ?? problem;
}
