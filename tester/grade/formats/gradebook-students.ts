/** Finds the students in a gradebook, and gives each the grades that belong to them. */
import { groupBy, indexBy } from "../../base/group-by";
import { isPartOf } from "../../course/choose-tests";
import { labNames } from "../../course/registry";
import { sharedStart, type AuthorInfo, type InGradebook } from "../intake/author-info";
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
import { NO_SUBMISSION, type Student } from "../student";
import { noGradeWords, type Grade } from "../result";
import { IDENTITY } from "../roster/table/columns";
import { LabNames } from "../roster/table/lab-columns";
import { personIn, type Person } from "../roster/table/person";
import { inQuotes, type Row } from "../roster/table/sheet";
import { listOf, Table, type Column, type TableSource } from "../roster/table/table";
import { sheetOf } from "../sheet";
import { columnNamed } from "./gradebook-column";

export interface MatchOptions {
  /** The value of `--labs`, which chooses among columns such as `Team (2A)` and `Team (2B)`. */
  labs?: readonly string[] | undefined;
  /** The key of a bug hunt, which has no teams. */
  hunt?: string | undefined;
  /** The column with the submissions' names. By default, all columns that identify a student are used. */
  gradebookStudent?: string | undefined;
  /** The values of `--gradebook-match`. */
  gradebookMatch?: readonly string[] | undefined;
  /** The class's submissions, with information about their authors from the download and from `--match`. */
  held?: readonly (AuthorInfo & { name: string; submittedAtMs?: number | undefined })[] | undefined;
  /** True if there is a late penalty and the roster determines who was late. */
  hasLateRoster?: boolean | undefined;
  /** The submissions for which a `--match` was already suggested, so that the gradebook doesn't repeat the advice. */
  undecided?: readonly string[] | undefined;
}

/** A student's rows, and the grades that were matched to them. */
export interface GradebookEntry extends Person {
  /** A student may be listed once for each section. */
  rows: Row[];
  label: string;
  /** Identifies the student from one export to the next. */
  key: string;
  grades: Grade[];
  /** The submissions that may belong to this student, but that the instructor must confirm. */
  unconfirmed: string[];
  /** True if the grade matches no student on the roster, so its late penalty may be missing. */
  isUntimed?: boolean;
  /** The student's number of submissions, if there are several. Some may be in another shard. */
  submissions?: number | undefined;
}

interface Gradebook {
  table: Table;
  /** The column that --gradebook-student names. */
  student: Column | undefined;
  entries: GradebookEntry[];
}

/**
 * Returns the students for each submission that `--gradebook-match` names, or that has one's id or login. @throws
 * TableError
 */
export function studentsIn(exported: TableSource, options: MatchOptions): Map<string, InGradebook> {
  const { gradebookMatch, held = [] } = options;
  const directory = new Directory(openGradebook(exported, options).entries);
  const settled = new Confirmed("--gradebook-match", gradebookMatch);
  const names = held.map(({ name }) => name);
  settled.checkStudents(names, directory, "gradebook");
  const students = new Map<string, InGradebook>();
  for (const each of held) {
    const confirmed = settled.of(each.name);
    const isConfirmed = confirmed !== undefined;
    const match = matchOf(directory, each.name, { ...each, confirmed });
    if (!isExact(match) || (!isConfirmed && (match.owners.length > 1 || each.name.includes(TOGETHER)))) continue;
    const owners = match.owners.map(({ name, ids, login }) => ({ name, id: ids.at(0) ?? "", login }));
    students.set(each.name, { students: owners, isConfirmed });
  }
  return students;
}

/** @throws TableError */
export function openGradebook(exported: TableSource, options: MatchOptions): Gradebook {
  const { gradebookStudent: name, labs = [], hunt } = options;
  const table = new Table(exported, name === undefined ? [] : [name]);
  const all = labNames();
  const graded = all.filter((lab) => labs.some((each) => isPartOf(lab, each.trim().toLowerCase().split("/")[0])));
  if (hunt === undefined) new LabNames({ graded, all }).narrow(table);
  const student = name === undefined ? undefined : columnNamed(table, name);
  const entries = table.rows.flatMap((row) => entryIn(table, row, student));
  const repeats = groupBy(entries, (entry) => identityOf(entry, personIn(table, entry.rows[0])));
  const merged = [...repeats.values()].map((all) => ({ ...all[0], rows: all.flatMap(({ rows }) => rows) }));
  return { table, student, entries: withDistinctKeys(merged) };
}

/** Several students may have the same login, such as a placeholder. */
function withDistinctKeys(entries: readonly GradebookEntry[]): GradebookEntry[] {
  const byKey = groupBy(entries, ({ key }) => key);
  return entries.map((entry) =>
    byKey.get(entry.key)!.length === 1 ? entry : { ...entry, key: [entry.label, ...entry.handles].join(" ") },
  );
}

/** Returns what the rows of one student share. A name isn't enough, because two students may have the same. */
function identityOf({ rows, handles }: GradebookEntry, person: Person | undefined): string | Row {
  return person?.handles.length ? JSON.stringify([handles, { ...person, section: "" }]) : rows[0];
}

/**
 * Returns a row's entry. Skips Canvas's special rows and its test student, since Canvas rejects that student on import.
 */
function entryIn(table: Table, row: Row, student: Column | undefined): GradebookEntry[] {
  const person = personIn(table, row);
  const hasIdentity = IDENTITY.some((meaning) => table.columnsOf(meaning).length > 0);
  if (person === undefined && hasIdentity) return [];
  const found = student === undefined ? person! : knownBy(student, table.text(row, student), person);
  const label = person?.name || person?.handles[0] || found.handles[0];
  const key = stableIdOf(person ?? found) || label;
  return label === "" ? [] : [{ ...found, rows: [row], label, key, grades: [], unconfirmed: [] }];
}

/** Prefers the platform's own number, which outlasts a change of name or login. */
function stableIdOf(person: Person): string {
  return person.canvasId || person.participant || person.login || person.id;
}

/** Returns a student who is identified only by the chosen column, so that values in other columns can't match. */
function knownBy({ meaning }: Column, text: string, person: Person | undefined): Person {
  // For a Moodle participant, keep the whole record with its name, because the number alone could also be a team's.
  if (text === person?.participant) return person;
  return {
    name: meaning === "name" ? text : "",
    id: "",
    login: "",
    section: "",
    team: person?.team ?? "",
    // This may be Moodle's "Participant 40213" column in a language that we don't know.
    handles: [text, /^\D+ (\d+)$/.exec(text)?.[1] ?? ""],
    ids: [],
    logins: [],
    canvasId: "",
    participant: "",
    submissionNames: meaning === "submission" ? [text] : [],
  };
}

/**
 * Adds each grade to its students' entries.
 *
 * @returns the grades that match no one, and lines that describe the guesses
 */
export function assign(
  grades: readonly Grade[],
  entries: readonly GradebookEntry[],
  { gradebookMatch: texts, held = [], hasLateRoster = false, undecided = [] }: MatchOptions,
): { strays: Grade[]; guesses: string[] } {
  const directory = new Directory(entries);
  const confirmed = new Confirmed("--gradebook-match", texts);
  const names = [...held.map(({ name }) => name), ...grades.map(({ submission }) => submission)];
  const start = sharedStart([...new Set(names)].filter((name) => !name.startsWith(NO_SUBMISSION)));
  const authorInfo = indexBy(held, "name");
  const strays: Grade[] = [];
  const guesses = grades.flatMap((grade) => {
    const { submission, students = [] } = grade;
    const known = { ...authorInfo.get(submission), start, inGradebook: undefined };
    const who = confirmed.of(submission);
    const match = matchIn(directory, grade, known, who);
    const isUntimed =
      hasLateRoster && students.length === 0 && (known.submittedAtMs ?? grade.lateness?.days) === undefined;
    for (const entry of match.owners) entry.isUntimed = isUntimed;
    for (const entry of match.candidates) entry.unconfirmed.push(submission);
    for (const entry of match.owners) entry.grades.push(grade);
    countSubmissions(directory, students, match.owners);
    if (match.owners.length + match.candidates.length === 0) strays.push(grade);
    if (match.owners.length === 0 && undecided.includes(submission)) return [];
    return [
      ...matchInWords(submission, match, { directory, option: confirmed.option }),
      ...overruledInWords(submission, match.owners, holdersOf(directory, submission, known)),
    ];
  });
  return { strays, guesses };
}

/** Whether only the gradebook says who owns one of the grades in its entries, or who is on that team. */
export function servesAsRoster(entries: readonly GradebookEntry[], { gradebookMatch }: MatchOptions): boolean {
  const directory = new Directory(entries);
  const confirmed = new Confirmed("--gradebook-match", gradebookMatch);
  const isTeam = (who: string | undefined): boolean => who !== undefined && directory.team(who).length > 0;
  return entries
    .flatMap(({ grades }) => grades)
    .some(({ submission, students = [] }) => students.length === 0 || isTeam(confirmed.of(submission)));
}

/** Marks the entries of the students who have several submissions in the roster. */
function countSubmissions(
  directory: Directory<GradebookEntry>,
  students: readonly Student[],
  owners: readonly GradebookEntry[],
): void {
  for (const student of students.filter(({ submissions }) => submissions !== undefined))
    for (const entry of students.length === 1 ? owners : sameStudent(directory, student).owners)
      entry.submissions = student.submissions;
}

/**
 * Returns the student whose Canvas or Moodle number is at the end of the submission's name, if there is exactly one.
 */
function holdersOf(directory: Directory<GradebookEntry>, submission: string, authorInfo: AuthorInfo): GradebookEntry[] {
  const own = matchOf(directory, submission, { ...authorInfo, confirmed: undefined });
  const isHolder = (entry: GradebookEntry): boolean =>
    submission.endsWith(`_${entry.canvasId || participantNumberOf(entry)}`);
  return isExact(own) && own.owners.length === 1 ? own.owners.filter(isHolder) : [];
}

/**
 * Finds a grade's students in the gradebook.
 *
 * @param authorInfo `authorInfo.confirmed` is the student from --match
 * @param confirmed the student from --gradebook-match
 */
function matchIn(
  directory: Directory<GradebookEntry>,
  grade: Grade,
  authorInfo: AuthorInfo,
  confirmed: string | undefined,
): Match<GradebookEntry> {
  const { submission, students = [] } = grade;
  if (confirmed === undefined && authorInfo.confirmed === "") return NOBODY;
  const own = matchOf(directory, submission, { ...authorInfo, confirmed });
  if (students.length === 0) return own;
  if (confirmed !== undefined) return withTeammates(directory, own, students);
  // The roster has already identified the students. The submission's name only helps to find their rows.
  const identified = own.reasons.length === 0 ? own.owners : [];
  const isNamed = (student: Student, { name }: GradebookEntry): boolean =>
    isSameName(student.name, name) ||
    (students.length === 1 && authorInfo.confirmed === undefined && (student.name === "" || name === ""));
  const listed = students.map((student) => {
    const match = sameStudent(directory, student);
    const named = identified.filter((entry) => isNamed(student, entry));
    return (match.reasons.length > 0 || match === NOBODY) && named.length === 1 ? exact(named)! : match;
  });
  const all = together(listed);
  const holder = holdersOf(directory, submission, authorInfo).find((entry) => !all.owners.includes(entry));
  if (holder !== undefined && students.length === 1 && all.owners.length === 1 && authorInfo.confirmed === undefined) {
    const reason = `its id belongs to ${fullLabelOf(holder)}, but the roster assigns it to ${fullLabelOf(students[0])}`;
    return doubt([holder, ...all.owners], reason)!;
  }
  if (listed.some((match) => match !== NOBODY)) return all;
  return doubt([...own.owners, ...own.candidates], "its student has a different name on the roster") ?? NOBODY;
}

/** A match that names one member of a team keeps the others. Any other match replaces the team. */
function withTeammates(
  directory: Directory<GradebookEntry>,
  named: Match<GradebookEntry>,
  team: readonly Student[],
): Match<GradebookEntry> {
  const others = team
    .map((student) => sameStudent(directory, student))
    .filter(({ owners }) => owners.some((entry) => !named.owners.includes(entry)));
  const all = together([named, ...others]);
  return named.owners.length === 1 && all.owners.length <= team.length ? all : named;
}

/** Returns why no single grade counts for a student, as a clause that follows the name, or undefined if one does. */
export function whyNoGrade({ grades, unconfirmed, submissions }: GradebookEntry): string | undefined {
  if (grades.length === 0) return unconfirmed.length > 0 ? "has no confirmed submission" : "has no submission";
  if (grades.length > 1)
    return `has ${countOf(grades.length)} submissions, ${listOf(grades.map(({ submission }) => submission))}`;
  const copy = unconfirmed.find((name) => name.startsWith(grades[0].submission));
  if (copy !== undefined) return `may also have submitted ${inQuotes(copy)}`;
  if (submissions !== undefined) return `has ${countOf(submissions)} submissions`;
  return sheetOf(grades[0]).certainty === "final" ? undefined : `has ${noGradeWords(grades[0])}`;
}

function countOf(count: number): string {
  return count === 2 ? "two" : String(count);
}

/**
 * Warns about a likely team. Canvas names a team's files after the team and one member, so only that member can be
 * matched.
 */
export function teamNotes({ name, canvasId, grades: [{ submission, students = [] }] }: GradebookEntry): string[] {
  const suffix = `_${canvasId}`;
  if (canvasId === "" || students.length > 1 || !submission.endsWith(suffix)) return [];
  if (mayBeOne(name, submission.slice(0, -suffix.length))) return [];
  return [`Only ${name} gets the grade for ${submission}. For a team, use a --roster with a "team" column.`];
}
