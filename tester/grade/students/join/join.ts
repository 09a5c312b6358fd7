/**
 * Builds the table of students, with one row for each person. It decides which rows of the roster, the gradebook and
 * the folder's earlier table are the same student, and carries over her key, submissions and published points.
 */
import { unique, without } from "../../../base/lists";
import { indexBy } from "../../../base/index-by";
import type { GradebookEntry } from "../../roster/gradebook-rows";
import { fullLabelOf } from "../match/match";
import { normalizeHandle } from "../../roster/spellings";
import { asPerson, type Person } from "../../roster/table/person";
import { schoolIdentityOf } from "./aliases";
import { Pairs, RULES } from "./pair-up";
import { NEW_ROW, personOf, withKeys } from "../table";
import type { StudentRow } from "../row";

export interface Sources {
  /** Undefined if the command reads no such table. */
  roster: readonly Person[] | undefined;
  entries: readonly GradebookEntry[] | undefined;
  stored: readonly StudentRow[];
  /** Set for stored grades without a table of students, which take every GitHub username for a login. */
  trustsUsernames?: boolean;
}

/** A row of the roster and one of the gradebook that the instructor's --match shows to be the same student. */
export type Link = readonly [roster: Person, gradebook: Person];

export interface Joined {
  rows: StudentRow[];
  /** A sentence for each likely row of the gradebook that a student doesn't get. */
  refusals: string[];
}

/** Returns a row's signature: a key that is the same whenever that row is read. */
export function signatureOf(person: Person): string {
  return JSON.stringify(asPerson(person));
}

const itself = (person: Person): Person => person;

/** A student keeps her stored submissions, and keeps her row even if no table lists her any more. */
export function joinStudents(sources: Sources, links: readonly Link[] = []): Joined {
  const { roster = [], entries = [] } = sources;
  const pairs = pairTables(sources, links);
  const current = [
    ...roster.map((person) => rowOf(person, pairs.rightOf.get(person), pairs.reasons.get(person))),
    ...without(entries, pairs.leftOf.keys()).map((entry) => rowOf(undefined, entry)),
  ];
  return { rows: withHistory(current, sources), refusals: describeUnpaired(pairs).sort() };
}

function rowOf(
  student: Person | undefined,
  entry: GradebookEntry | undefined,
  reasons?: readonly string[],
): StudentRow {
  return {
    ...NEW_ROW,
    listedBy: [...(student ? ["roster" as const] : []), ...(entry ? ["gradebook" as const] : [])],
    roster: student && asPerson(student),
    gradebook: entry?.person,
    ...(reasons && { isGuess: true, guessedBecause: reasons.join(", and ") }),
  };
}

function describeUnpaired({ doubts, rightOf }: Pairs<Person, GradebookEntry>): string[] {
  return [...doubts]
    .filter(([student]) => !rightOf.has(student))
    .map(
      ([student, reasons]) =>
        `${fullLabelOf(student)} gets no row of the gradebook, because ${reasons.join(", and ")}.`,
    );
}

/**
 * Pairs the roster's rows (left) with the gradebook's (right), in passes from the most to the least certain:
 *
 * 1. The school's ids and logins, and then GitHub usernames that both tables agree on.
 * 2. The instructor's --match options, and the pairs that an earlier grading was certain of.
 * 3. Guesses, such as the same name.
 * 4. GitHub usernames that are treated as logins.
 */
function pairTables(sources: Sources, links: readonly Link[]): Pairs<Person, GradebookEntry> {
  const { roster = [], entries = [], stored } = sources;
  const allIdentifiers = [
    [roster, itself],
    [entries, ({ compared }: GradebookEntry) => compared],
  ] as const;
  const schoolIdentifiers = [
    [roster, schoolIdentityOf],
    [entries, ({ compared }: GradebookEntry) => schoolIdentityOf(compared)],
  ] as const;
  const pairs = new Pairs<Person, GradebookEntry>().add(RULES.certain, ...schoolIdentifiers);
  pairs.add(RULES.github, ...allIdentifiers);
  const certainStoredRows = stored.filter((row) => row.roster && row.gradebook && !row.isGuess);
  for (const linked of [links, certainStoredRows.map((row): Link => [row.roster!, row.gradebook!])]) {
    const students = new Pairs<Person, Link>().add(RULES.overTime, [roster, itself], [linked, ([first]) => first]);
    const rows = new Pairs<GradebookEntry, Link>().add(
      RULES.overTime,
      [entries, ({ person }) => person],
      [linked, ([, second]) => second],
    );
    for (const [student, link] of students.rightOf) {
      const entry = rows.leftOf.get(link);
      if (entry && !pairs.rightOf.has(student) && !pairs.leftOf.has(entry)) pairs.set(student, entry);
    }
  }
  pairs.add(RULES.guessed, ...schoolIdentifiers);
  // `schoolIdentityOf` returns the same object if it has nothing to change. If that holds for everyone, there are no
  // GitHub usernames left to try.
  if (![...roster, ...entries.map(({ compared }) => compared)].some((each) => schoolIdentityOf(each) !== each))
    return pairs;
  const isTrusted = makeUsernameCheck(sources);
  const ifUsernameTrusted = (person: Person): Person | undefined => (isTrusted(person) ? person : undefined);
  const unpairedStudents = without(roster, pairs.rightOf.keys());
  pairs.add(
    [...RULES.certain, ...RULES.guessed],
    [roster, ifUsernameTrusted],
    [entries, ({ compared }) => ifUsernameTrusted(compared)],
  );
  // A pair from the last pass is marked as a guess if other passes paired some students. If none did, the course uses
  // GitHub usernames as its logins, and the pairs stand as they are.
  if (unpairedStudents.length < roster.length) markUsernameGuesses(pairs, unpairedStudents);
  return pairs;
}

/**
 * Returns a function that says whether a person's GitHub username may stand for a login. If the school's identifiers
 * join most of the class, a student whom they don't join is probably missing from the other table. Her username then
 * counts only if a grade was already published with it.
 */
function makeUsernameCheck({
  roster = [],
  entries = [],
  stored,
  trustsUsernames,
}: Sources): (person: Person) => boolean {
  const identify = (person: Person): Person | undefined =>
    schoolIdentityOf(person.github ? { ...person, name: "" } : person);
  const { rightOf } = new Pairs<Person, GradebookEntry>().add(
    [...RULES.certain, ...RULES.guessed],
    [roster, identify],
    [entries, ({ compared }) => identify(compared)],
  );
  if (trustsUsernames || rightOf.size < Math.min(roster.length, entries.length) / 2) return () => true;
  const paired = stored.filter((row) => row.roster && row.gradebook && row.published && !row.published.isWithdrawn);
  const published = new Set(paired.map((row) => personOf(row).github));
  return (person) => !person.github || identify(person) === undefined || published.has(person.github);
}

function markUsernameGuesses({ rightOf, reasons }: Pairs<Person, GradebookEntry>, students: readonly Person[]): void {
  for (const student of students) {
    const entry = rightOf.get(student);
    if (entry && (student.github ?? entry.person.github))
      reasons.set(student, ["a GitHub username in one table is a login in the other"]);
  }
}

/** Pairs the rows of two tables of students. The gradebook comes first, because it holds the published points. */
export function pairRows(now: readonly StudentRow[], before: readonly StudentRow[]): Pairs<StudentRow, StudentRow> {
  const pairs = new Pairs<StudentRow, StudentRow>();
  const accountOf = (row: StudentRow): Pick<Person, "canvasId"> => ({ canvasId: personOf(row).canvasId });
  const views = [
    (row: StudentRow) => row.gradebook,
    (row: StudentRow) => row.roster && { ...row.roster, ...accountOf(row) },
    personOf,
  ];
  for (const view of views) pairs.add(RULES.overTime, [now, view], [before, view]);
  // The rules can't tell apart namesakes without an id or a login, but such a row may simply be unchanged.
  const textOf = (row: StudentRow): string => signatureOf(personOf(row));
  const unpaired = Map.groupBy(without(before, pairs.leftOf.keys()), textOf);
  for (const row of without(now, pairs.rightOf.keys())) {
    const same = unpaired.get(textOf(row))?.shift();
    if (same !== undefined) pairs.set(row, same);
  }
  return pairs;
}

/**
 * Matches the current rows with those of the folder's stored table, and gives each student her key, her former logins,
 * her submissions and her published points. A stored row that matches nobody stays, as a student whom no table lists.
 */
function withHistory(current: readonly StudentRow[], { roster, stored }: Sources): StudentRow[] {
  const pairs = pairRows(current, stored);
  // The earlier table may have had one student as two rows, one from the roster and one from the gradebook.
  const rosterHalves = new Pairs<StudentRow, StudentRow>().add(
    RULES.overTime,
    [current, (row) => (pairs.rightOf.has(row) && !pairs.rightOf.get(row)!.roster ? row.roster : undefined)],
    [stored, (row) => (pairs.leftOf.has(row) || row.gradebook ? undefined : row.roster)],
  );
  const rows = current.map((row): StudentRow => {
    const storedRow = pairs.rightOf.get(row);
    if (storedRow === undefined) return row;
    const storedRosterRow = rosterHalves.rightOf.get(row);
    const { key } = storedRow.published ? storedRow : (storedRosterRow ?? storedRow);
    const published = storedRow.published ?? storedRosterRow?.published;
    // An export may cover only one section, so a student's row there is kept.
    const retainedGradebookRow = row.gradebook === undefined && {
      gradebook: storedRow.gradebook,
      isGuess: storedRow.isGuess,
    };
    const formerLogins = formerLoginsOf(storedRow, row, roster === undefined ? storedRow.roster?.logins : []);
    const submissions = [
      ...indexBy([...storedRow.submissions, ...(storedRosterRow?.submissions ?? [])], "name").values(),
    ];
    const isWaiting = storedRow.isWaiting ?? storedRosterRow?.isWaiting;
    const { extension, isMissing, closedColumns } = storedRow;
    return {
      ...row,
      ...retainedGradebookRow,
      key,
      formerLogins,
      submissions,
      isWaiting,
      isMissing,
      extension,
      closedColumns,
      published,
    };
  });
  const unlisted = stored.filter((row) => !pairs.leftOf.has(row) && !rosterHalves.leftOf.has(row));
  return withKeys([...rows, ...unlisted.map((row) => ({ ...row, listedBy: [] }))]);
}

/** Drops the students who have left, unless they had a grade or may have submitted. */
export function withoutDeparted(rows: readonly StudentRow[]): StudentRow[] {
  return rows.filter(({ listedBy, published, isWaiting }) => listedBy.length > 0 || published || isWaiting);
}

/** Returns what remains of the rows of students who have left. */
export function rowsOfDeparted(rows: readonly StudentRow[]): StudentRow[] {
  const unlisted = withoutDeparted(rows.map((row) => ({ ...row, listedBy: [] })));
  return unlisted.map(({ isWaiting, isMissing, extension, ...row }) => ({ ...row, submissions: [] }));
}

function formerLoginsOf(storedRow: StudentRow, row: StudentRow, more: readonly string[] = []): string[] {
  const replaced = (["roster", "gradebook"] as const).flatMap(
    (table) => (row[table] && storedRow[table]?.logins) ?? [],
  );
  const own = new Set(personOf(row).handles.map(normalizeHandle));
  return unique([...storedRow.formerLogins, ...replaced, ...more])
    .filter((login) => !own.has(normalizeHandle(login)))
    .sort();
}
