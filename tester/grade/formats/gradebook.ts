/** A gradebook that a platform exported, with one column filled, to be imported again. */
import { mayBeOne, Owners } from "../roster/owners";
import { isGraded, pointsOf, type Grade } from "../result";
import { assignmentIn, IDENTITY, keyOf } from "../roster/table/columns";
import { csvText } from "../roster/table/csv";
import { personIn, type Person } from "../roster/table/person";
import { inQuotes, TableError, type Cell, type Row } from "../roster/table/sheet";
import { listOf, Table, type Column, type Source } from "../roster/table/table";

export interface GradebookOptions {
  /** The column to fill. Canvas's has a number behind its name, and either part is enough. */
  assignment?: string | undefined;
  /** The column that has the submissions' names; by default all columns that tell who a student is. */
  student?: string | undefined;
}

export interface Filled {
  csv: string;
  /** Sentences that say what was read of the file, and what wasn't. */
  account: string[];
  /** What its reader should know, in sentences: who was not found, whose cell was left. */
  notes: string[];
  /** Grades that were written, for one student or for several. */
  filled: number;
}

/** A student's row, and the grades that may belong there. */
interface Entry extends Person {
  row: Row;
  /** The name in notes. */
  label: string;
  grades: Grade[];
}

/**
 * Fills the assignment's column. All other cells stay as they are. Titles above the header go, as no platform imports them.
 * @throws TableError
 */
export function fillGradebook(exported: Source, grades: readonly Grade[], options: GradebookOptions = {}): Filled {
  const table = new Table(exported, options.student === undefined ? [] : [options.student]);
  const student = options.student === undefined ? undefined : columnNamed(table, options.student);
  const column = columnToFill(table, options.assignment);
  if (column === student || IDENTITY.some((meaning) => meaning === column.meaning))
    throw new TableError(`its column ${inQuotes(column.name)} tells who a student is: name another one to fill`);
  const entries = table.rows.flatMap((row) => entryIn(table, row, student));
  const strays = assign(grades, entries);
  const possible = pointsPossible(table, column);
  const written = new Map(
    entries.filter((entry) => whyLeft(table, column, entry) === undefined).map(({ row, grades }) => [row, grades[0]]),
  );
  const hasComma = /,\d\d?$/.test(possible);
  const rows = table.sheet.rows
    .filter(({ number }) => number >= table.header.number)
    .map((row) =>
      withGrade(table, row, column, written.has(row) ? pointsText(written.get(row)!, hasComma) : undefined),
    );
  const identity = student
    ? [student]
    : [...IDENTITY, "team" as const, "submission" as const].flatMap((each) => table.columnsOf(each));
  return {
    csv: csvText(rows, table.sheet.layout),
    account: table.account([...identity, column, ...table.columnsOf("most")]),
    notes: [
      ...scaleNotes(possible, column, grades),
      ...entries.flatMap((entry) => whyLeft(table, column, entry) ?? teamNotes(entry)),
      ...strays.map(({ submission }) => `The submission ${submission} is nobody's in the gradebook.`),
    ],
    filled: new Set(written.values()).size,
  };
}

function columnNamed(table: Table, wanted: string): Column {
  const found = table.columns.filter(({ name }) => name !== "" && keyOf(name) === keyOf(wanted));
  if (found.length === 1) return found[0];
  if (found.length > 1) throw new TableError(`it has ${found.length} columns ${inQuotes(wanted)}: remove all but one`);
  throw new TableError(`it has no column ${inQuotes(wanted)}; there are ${namesOf(table.columns)}`);
}

function namesOf(columns: readonly Column[]): string {
  return listOf(columns.map(({ name }) => name).filter(Boolean));
}

/** Canvas has a column for each assignment. The other platforms have one for the grade. */
function columnToFill(table: Table, wanted: string | undefined): Column {
  const assignments = table.columns.filter(({ name }) => assignmentIn(name) !== undefined);
  const candidates = assignments.length > 0 ? assignments : table.columnsOf("grade");
  const namesFor = ({ name }: Column): string[] => [name, ...(assignmentIn(name) ?? [])];
  const exact = candidates.filter((column) => wanted === undefined || namesFor(column).includes(wanted.trim()));
  const near = candidates.filter((column) => namesFor(column).some((name) => keyOf(name) === keyOf(wanted ?? name)));
  const chosen = exact.length > 0 ? exact : near;
  if (chosen.length === 1) return chosen[0];
  if (wanted !== undefined && assignments.length === 0) return columnNamed(table, wanted);
  const problem = `it has not just one assignment${wanted === undefined ? "" : ` ${inQuotes(wanted)}`}`;
  const list = namesOf(candidates.length > 0 ? candidates : table.columns);
  throw new TableError(`${problem}: name one of its columns with --gradebook-column; there are ${list}`);
}

/** Returns nothing for a row that is no student's: Canvas's own rows, and its test student, whom an import refuses. */
function entryIn(table: Table, row: Row, student: Column | undefined): Entry[] {
  const person = personIn(table, row);
  const hasIdentity = IDENTITY.some((meaning) => table.columnsOf(meaning).length > 0);
  if (person === undefined && hasIdentity) return [];
  const found = student === undefined ? person! : knownBy(student, table.text(row, student), person);
  const label = person?.name || person?.handles[0] || found.handles[0];
  return label === "" ? [] : [{ ...found, row, label, grades: [] }];
}

/** Returns a student of whom only one column is known, so that no other column finds them. */
function knownBy({ meaning }: Column, text: string, person: Person | undefined): Person {
  // Moodle's number alone may also be a team's, so it needs the name.
  if (text === person?.participant) return person;
  return {
    name: meaning === "name" ? text : "",
    id: "",
    login: "",
    section: "",
    team: person?.team ?? "",
    // The column may be Moodle's first, in a language that we don't know.
    handles: [text, /^\D+ (\d+)$/.exec(text)?.[1] ?? ""],
    canvasId: "",
    participant: "",
    submissionNames: meaning === "submission" ? [text] : [],
  };
}

/** Adds each grade to the entries of its students. @returns the grades that are nobody's */
function assign(grades: readonly Grade[], entries: readonly Entry[]): Grade[] {
  const owners = new Owners(entries);
  return grades.filter((grade) => {
    const { submission, students = [] } = grade;
    const listed = students.flatMap((student) => owners.same(student) ?? []);
    // The roster has said whose it is. The submission's name may only find those who are written otherwise here.
    const named = owners
      .of(submission)
      .filter(({ name }) => students.length === 0 || students.some((student) => mayBeOne(student.name, name)));
    const found = new Set(listed.length > 0 && listed.length === students.length ? listed : [...listed, ...named]);
    for (const entry of found) entry.grades.push(grade);
    return found.size === 0;
  });
}

/** Says why a student's cell stays as it was, or returns undefined if it gets a grade. */
function whyLeft(table: Table, column: Column, entry: Entry): string | undefined {
  const { label, grades, row } = entry;
  const stays = (why: string): string => `${label} ${why}: the cell stays as it was.`;
  if (grades.length === 0) return stays("has no submission");
  if (grades.length > 1) {
    const names = grades.map(({ submission }) => submission);
    return stays(`has ${countOf(names.length)} submissions, ${listOf(names)}`);
  }
  // The other submission may be in another shard, or under a name that only the roster knows.
  const { students = [] } = grades[0];
  const self = students.length === 1 ? students[0] : students.find((each) => new Owners([entry]).same(each));
  if (self?.submissions !== undefined) return stays(`has ${countOf(self.submissions)} submissions`);
  if (table.peek(row, column) === "EX") return stays("is excused");
  return isGraded(grades[0]) ? undefined : stays("has no grade yet");
}

function countOf(count: number): string {
  return count === 2 ? "two" : String(count);
}

/** Canvas names a team's files after the team and one member, and its gradebook doesn't say who the others are. */
function teamNotes({ name, canvasId, grades: [{ submission, students = [] }] }: Entry): string[] {
  const suffix = `_${canvasId}`;
  if (canvasId === "" || students.length > 1 || !submission.endsWith(suffix)) return [];
  if (mayBeOne(name, submission.slice(0, -suffix.length))) return [];
  return [`Only ${name} gets the grade of ${submission}. For a team, give a --roster with a column "team".`];
}

/** Returns the points that the platform counts with, as it writes them; empty if it doesn't say. */
function pointsPossible(table: Table, column: Column): string {
  const own = table.rows.find(({ cells }) => cells.some(({ text }) => keyOf(text) === "pointspossible"));
  if (own !== undefined) return table.peek(own, column);
  const [most] = table.columnsOf("most");
  return most === undefined || table.rows.length === 0 ? "" : table.peek(table.rows[0], most);
}

/** The points that a platform counts with are its own. If they differ from ours, somebody must know. */
function scaleNotes(possible: string, { name }: Column, [grade]: readonly Grade[]): string[] {
  if (possible === "" || grade === undefined) return [];
  const { points } = pointsOf(grade);
  const theirs = Number(possible.replace(/[.,\s](?=\d{3})/g, "").replace(",", "."));
  return theirs === points ? [] : [`It counts ${possible} points for "${name}", and these grades are of ${points}.`];
}

function pointsText(grade: Grade, hasComma: boolean): string {
  return String(pointsOf(grade).earned).replace(".", hasComma ? "," : ".");
}

/** A workbook leaves out the empty cells at the end of a row, and platforms want them. */
function withGrade(table: Table, { cells }: Row, { index }: Column, text: string | undefined): readonly Cell[] {
  const least = table.sheet.name !== undefined ? table.columns.length : text === undefined ? 0 : index + 1;
  return Array.from({ length: Math.max(cells.length, least) }, (_, i) => {
    const cell = cells.at(i) ?? { text: "", quoted: false };
    return i === index && text !== undefined ? { ...cell, text } : cell;
  });
}
