/** A gradebook that a platform exported, with one column filled, to be imported again. */
import { sharedStart, type Clues, type Submitter } from "../intake/clues";
import { TOGETHER } from "../intake/gradescope-export";
import { Confirmed } from "../roster/match/confirmed";
import { Directory, participantNumberOf } from "../roster/match/directory";
import {
  doubt,
  exact,
  fullLabelOf,
  isExact,
  matchInWords,
  NOBODY,
  overruledInWords,
  together,
  type Match,
} from "../roster/match/match";
import { matchOf } from "../roster/match/owners";
import { sameStudent } from "../roster/match/same-student";
import { isSameName, mayBeOne } from "../roster/match/spellings";
import type { Student } from "../roster/student";
import { isGraded, pointsOf, type Grade } from "../result";
import { assignmentIn, IDENTITY, keyOf } from "../roster/table/columns";
import { csvText } from "../roster/table/csv";
import { personIn, type Person } from "../roster/table/person";
import { inQuotes, TableError, type Cell, type Row } from "../roster/table/sheet";
import { listOf, Table, type Column, type Source } from "../roster/table/table";

export interface GradebookOptions {
  /** The column to fill. Canvas's has a number behind its name, and either part is enough. */
  gradebookColumn?: string | undefined;
  /** The column that has the submissions' names; by default all columns that tell who a student is. */
  gradebookStudent?: string | undefined;
  /** The values of `--gradebook-match`. */
  gradebookMatch?: readonly string[] | undefined;
  /** The submissions of the class, with what the download and `--match` say about their owners. */
  held?: readonly (Clues & { name: string; submittedAtMs?: number | undefined })[] | undefined;
  /** Late days cost points, and a roster says who was late. */
  hasLateRoster?: boolean | undefined;
  /** The submissions for which the command already suggests a `--match`. */
  undecided?: readonly string[] | undefined;
}

export interface Filled {
  csv: string;
  /** Sentences that say what was read of the file, and what wasn't. */
  account: string[];
  /** What its reader should know, in sentences: who was not found, whose cell was left. */
  notes: string[];
  /** Lines about each match that isn't exact. */
  guesses: string[];
  /** Grades that were written, for one student or for several. */
  filled: number;
}

/** A student's row, and the grades that may belong there. */
interface Entry extends Person {
  row: Row;
  /** The name in notes. */
  label: string;
  grades: Grade[];
  /** A grade may be this student's, and waits for the instructor. */
  isCandidate?: true;
  /** The grade has no student in the roster, so it may lack a late penalty. */
  isUntimed?: boolean;
  /** How many submissions the roster knows of, if there are several. One may be in another shard. */
  submissions?: number | undefined;
}

/**
 * Fills the assignment's column. All other cells stay as they are. Titles above the header go, as no platform imports them.
 * @throws TableError
 */
export function fillGradebook(exported: Source, grades: readonly Grade[], options: GradebookOptions = {}): Filled {
  const { table, student, entries } = opened(exported, options);
  const column = columnToFill(table, options.gradebookColumn);
  if (column === student || IDENTITY.some((meaning) => meaning === column.meaning))
    throw new TableError(`its column ${inQuotes(column.name)} tells who a student is: name another one to fill`);
  const { strays, guesses } = assign(grades, entries, options);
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
    guesses,
    filled: new Set(written.values()).size,
  };
}

/** Returns the student whom an id or a login identifies, for each submission that has one. @throws TableError */
export function studentsIn(exported: Source, options: GradebookOptions): Map<string, Submitter> {
  const { gradebookMatch, held = [] } = options;
  const directory = new Directory(opened(exported, options).entries);
  const settled = new Confirmed("--gradebook-match", gradebookMatch);
  const students = new Map<string, Submitter>();
  for (const each of held.filter(({ name }) => !name.includes(TOGETHER) && settled.of(name) === undefined)) {
    const match = matchOf(directory, each.name, { ...each, confirmed: undefined });
    if (!isExact(match) || match.owners.length > 1) continue;
    const [{ name, ids, login }] = match.owners;
    students.set(each.name, { name, id: ids.at(0) ?? "", login });
  }
  return students;
}

function opened(exported: Source, { gradebookStudent: name }: GradebookOptions) {
  const table = new Table(exported, name === undefined ? [] : [name]);
  const student = name === undefined ? undefined : columnNamed(table, name);
  return { table, student, entries: table.rows.flatMap((row) => entryIn(table, row, student)) };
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
    ids: [],
    logins: [],
    canvasId: "",
    participant: "",
    submissionNames: meaning === "submission" ? [text] : [],
  };
}

/** Adds each grade to the entries of its students. @returns the grades that are nobody's, and lines about the guesses */
function assign(
  grades: readonly Grade[],
  entries: readonly Entry[],
  { gradebookMatch: texts, held = [], hasLateRoster = false, undecided = [] }: GradebookOptions,
): { strays: Grade[]; guesses: string[] } {
  const directory = new Directory(entries);
  const confirmed = new Confirmed("--gradebook-match", texts);
  const names = [...held.map(({ name }) => name), ...grades.map(({ submission }) => submission)];
  confirmed.checkStudents(names, directory, "gradebook");
  const start = sharedStart([...new Set(names)]);
  const clues = new Map(held.map((each) => [each.name, each]));
  const strays: Grade[] = [];
  const guesses = grades.flatMap((grade) => {
    const { submission, students = [] } = grade;
    const known = { ...clues.get(submission), start, inGradebook: undefined };
    const who = confirmed.of(submission);
    const match = matchIn(directory, grade, known, who);
    const isUntimed =
      hasLateRoster && students.length === 0 && (known.submittedAtMs ?? grade.lateness?.days) === undefined;
    for (const entry of match.owners) entry.isUntimed = isUntimed && who === undefined;
    for (const entry of match.candidates) entry.isCandidate = true;
    for (const entry of match.owners) entry.grades.push(grade);
    countSubmissions(directory, students, match.owners);
    if (match.owners.length + match.candidates.length === 0) strays.push(grade);
    if (match.owners.length === 0 && undecided.includes(submission)) return [];
    return [
      ...matchInWords(submission, match, { directory, option: confirmed.option }),
      ...overruledInWords(submission, match.owners, holdersOf(directory, submission, known)),
      ...(isUntimed && who ? [`${inQuotes(submission)} has no late penalty, because it isn't in the roster.`] : []),
    ];
  });
  return { strays, guesses };
}

/** Marks the entries of the students who have several submissions in the roster. */
function countSubmissions(directory: Directory<Entry>, students: readonly Student[], owners: readonly Entry[]): void {
  for (const student of students.filter(({ submissions }) => submissions !== undefined))
    for (const entry of students.length === 1 ? owners : sameStudent(directory, student).owners)
      entry.submissions = student.submissions;
}

/** Returns the student whose number in Canvas or Moodle ends the submission's name, if there is one. */
function holdersOf(directory: Directory<Entry>, submission: string, clues: Clues): Entry[] {
  const own = matchOf(directory, submission, { ...clues, confirmed: undefined });
  const isHolder = (entry: Entry): boolean => submission.endsWith(`_${entry.canvasId || participantNumberOf(entry)}`);
  return isExact(own) && own.owners.length === 1 ? own.owners.filter(isHolder) : [];
}

/** @param clues `confirmed` is about the roster there @param confirmed whose the instructor says it is in the gradebook */
function matchIn(directory: Directory<Entry>, grade: Grade, clues: Clues, confirmed: string | undefined): Match<Entry> {
  const { submission, students = [] } = grade;
  if (confirmed === undefined && clues.confirmed === "") return NOBODY;
  const own = matchOf(directory, submission, { ...clues, confirmed });
  if (confirmed !== undefined || students.length === 0) return own;
  // The roster has said whose it is. The submission's name only helps to find these students here.
  const identified = own.reasons.length === 0 ? own.owners : [];
  const isNamed = (student: Student, { name }: Entry): boolean =>
    isSameName(student.name, name) ||
    (students.length === 1 && clues.confirmed === undefined && (student.name === "" || name === ""));
  const listed = students.map((student) => {
    const match = sameStudent(directory, student);
    const named = identified.filter((entry) => isNamed(student, entry));
    return (match.reasons.length > 0 || match === NOBODY) && named.length === 1 ? exact(named)! : match;
  });
  const all = together(listed);
  const holder = holdersOf(directory, submission, clues).find((entry) => !all.owners.includes(entry));
  if (holder !== undefined && students.length === 1 && all.owners.length === 1 && clues.confirmed === undefined) {
    const reason = `its id is that of ${fullLabelOf(holder)}, and the roster gives it to ${fullLabelOf(students[0])}`;
    return doubt([holder, ...all.owners], reason)!;
  }
  if (listed.some((match) => match !== NOBODY)) return all;
  return doubt([...own.owners, ...own.candidates], "its student has another name in the roster") ?? NOBODY;
}

/** Says why a student's cell stays as it was, or returns undefined if it gets a grade. */
function whyLeft(table: Table, column: Column, entry: Entry): string | undefined {
  const { label, grades, row } = entry;
  const stays = (why: string): string => `${label} ${why}: the cell stays as it was.`;
  if (grades.length === 0) return stays(entry.isCandidate ? "has no certain submission" : "has no submission");
  if (grades.length > 1) {
    const names = grades.map(({ submission }) => submission);
    return stays(`has ${countOf(names.length)} submissions, ${listOf(names)}`);
  }
  if (entry.submissions !== undefined) return stays(`has ${countOf(entry.submissions)} submissions`);
  if (table.peek(row, column) === "EX") return stays("is excused");
  if (entry.isUntimed)
    return `${stays("may have been late")} Give ${inQuotes(grades[0].submission)} a student in the roster.`;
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
