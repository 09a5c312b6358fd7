/** Finds the submission that an instructor means: by its name, or by a student's name, id or login. */
import { groupBy } from "../../base/group-by";
import type { GradesFile, LedgerRow } from "../result";
import { Directory, type KnownStudent } from "../roster/match/directory";
import { fullLabelsOf, headcountOf } from "../roster/match/match";
import { handleOf, keepAlphanumerics, mayBeOne, plainSpellingsOf, wordsOf } from "../roster/match/spellings";
import { isNoTeam } from "../roster/table/person";
import { absenteeName, studentKey } from "../student";
import { withTable } from "../students/convert";
import { pastOfRow, personOf } from "../students/table";
import { quotedList } from "../roster/table/table";

interface ClassEntry {
  submission: string;
  students: readonly KnownStudent[];
}

/** The result of looking up a name. `objection` is a clause that follows the name in an error message. */
export type NameLookup =
  | { entries: readonly ClassEntry[]; isByStudent: boolean }
  | {
      objection: string;
      isUnknown?: true;
      /** If the name has several meanings, their submissions. */ among?: readonly ClassEntry[];
    };

/** What a table's column says about a name in it. */
export type NameKind = "submission" | "student" | "either";

/** Marks a name as that of a submission. The graded folder has its copy under the same path. */
const PREFIX = "submissions/";

export class ClassList {
  private readonly directory: Directory<KnownStudent>;
  private readonly bySubmission: ReadonlyMap<string, ClassEntry[]>;
  private readonly byStudent = new Map<KnownStudent, ClassEntry[]>();

  /**
   * @param absent the students who submitted nothing, and may get points by an adjustment
   * @param others further students, whose names could be confused with those
   * @param ledger the download's entries, whose names count if a text means nothing else
   */
  constructor(
    private readonly entries: readonly ClassEntry[],
    private readonly absent: readonly KnownStudent[] = [],
    private readonly others: readonly KnownStudent[] = [],
    private readonly ledger: readonly LedgerRow[] = [],
  ) {
    for (const student of [...absent, ...others]) this.byStudent.set(student, []);
    for (const entry of entries)
      for (const student of entry.students) this.byStudent.set(student, [...this.entriesOf(student), entry]);
    this.bySubmission = groupBy(entries, ({ submission }) => handleOf(submission));
    this.directory = new Directory([...this.byStudent.keys()]);
  }

  /** Returns the list with an entry for each student who submitted nothing. */
  withAbsentees(): ClassList {
    const added = this.absent.map((student) => ({ submission: absenteeName(student), students: [student] }));
    return added.length === 0 ? this : new ClassList([...this.entries, ...added], [], this.others, this.ledger);
  }

  /** All known names, for "did you mean" suggestions. */
  get names(): string[] {
    const students = this.entries.flatMap((entry) => entry.students);
    const own = students.flatMap(({ name, id, login }) => [name, id, login]);
    return [...this.entries.map(({ submission }) => submission), ...own].filter(Boolean);
  }

  studentsOf(submission: string): readonly KnownStudent[] | undefined {
    return this.submissionsNamed(submission).find((entry) => entry.submission === submission)?.students;
  }

  /** Returns the submissions of the students with these keys. */
  submissionsOf(keys: readonly string[]): string[] {
    const own = this.entries.filter(({ students }) => students.some((student) => keys.includes(studentKey(student))));
    return own.map(({ submission }) => submission);
  }

  /** Returns the student whom a text names, if there is exactly one. */
  studentCalled(text: string): KnownStudent | undefined {
    const called = this.studentsCalled(text, this.submissionsNamed(text));
    return called.length === 1 ? called[0] : undefined;
  }

  studentWith(key: string): KnownStudent | undefined {
    return [...this.byStudent.keys()].find((student) => studentKey(student) === key);
  }

  /** Whether a name, or a part of one, is someone else's. Only a first name may be a nickname that the table lacks. */
  isOtherName({ first, last }: { first: string; last: string }, students: readonly KnownStudent[]): boolean {
    if (students.every((student) => student.name === "")) return false;
    const name = `${first} ${last}`.trim();
    const words = wordsOf(name);
    const [holders = [], ...others] = words.map(this.directory.byWord);
    const called = [
      ...this.directory.byName(name),
      ...holders.filter((each) => others.every((all) => all.includes(each))),
    ];
    if (called.length > 0) return !called.some((student) => students.includes(student));
    if (first === "") return !students.some((student) => mayBeLastName(last, student.name));
    return words.length > 1 && !students.some((student) => mayBeOne(name, student.name));
  }

  isOtherTeam(name: string, students: readonly KnownStudent[]): boolean {
    const members = students.filter(({ team = "" }) => !isNoTeam(team));
    return !isNoTeam(name) && members.length > 0 && members.every((each) => this.directory.isOtherTeam(name, each));
  }

  /** Returns a warning if the text selects a team by one member, or a student by a login that she no longer has. */
  cautionFor(text: string): string[] {
    const meant = this.meantBy(text);
    const [entry, other] = "entries" in meant ? meant.entries : [];
    if (entry === undefined || other !== undefined || this.directory.lookUp(text).length === 0) return [];
    if (entry.students.length < 2) {
      const isFormer = this.submissionsNamed(text).length === 0 && this.directory.byFormerHandle(text).length > 0;
      return isFormer ? [`"${text}" selects ${fullLabelsOf(entry.students)}, whom it used to mean.`] : [];
    }
    return [`"${text}" selects the submission of a whole team: ${fullLabelsOf(entry.students)}.`];
  }

  /** It never guesses: a text that could mean two students gets an objection. */
  meantBy(text: string, kind: NameKind = "either"): NameLookup {
    if (text.startsWith(PREFIX)) return this.meantBy(text.slice(PREFIX.length), "submission");
    const named = this.submissionsNamed(text);
    const called = this.studentsCalled(text, named);
    const own = called.flatMap((student) => this.entriesOf(student));
    if (named.length === 1 && (kind === "submission" || called.length === 0))
      return { entries: named, isByStudent: false };
    if (called.length > 1)
      return {
        objection: `matches ${headcountOf(called)}: ${this.adviceFor(called, named)}`,
        among: [...own, ...named],
      };
    if (called.length === 0) return this.meantByEntry(text);
    if (named.length === 1 && own.includes(named[0])) return { entries: named, isByStudent: false };
    if (named.length === 1 && kind === "either") {
      const owners = fullLabelsOf(named[0].students) || "nobody";
      const objection = `is ${fullLabelsOf(called)}, but the submission of that name belongs to ${owners}`;
      return { objection: `${objection}: ${this.adviceFor(called, named)}`, among: [...own, ...named] };
    }
    if (own.length > 0) return { entries: own, isByStudent: true };
    return {
      objection: this.others.includes(called[0]) ? "submitted nothing, and isn't on the roster" : "submitted nothing",
    };
  }

  private meantByEntry(text: string): NameLookup {
    const submission = this.ledger.find(({ entry }) => entry === text)?.submission;
    const entries = this.entries.filter((each) => each.submission === submission);
    if (entries.length > 0) return { entries, isByStudent: false };
    const shared = new Set(this.directory.team(text).flatMap((member) => this.entriesOf(member)));
    if (shared.size > 0 && !isNoTeam(text))
      return { objection: `is a team: name its submission, ${quotedList([...shared].map((each) => each.submission))}` };
    return { objection: "matches no submission and no student on the roster", isUnknown: true };
  }

  /** A former login that nobody has taken still means her, if her submission has that name. */
  private studentsCalled(text: string, named: readonly ClassEntry[]): readonly KnownStudent[] {
    const found = this.directory.lookUp(text);
    const former = this.directory.byFormerHandle(text);
    const isHers = former.length === 1 && found[0] === former[0] && named.at(0)?.students.includes(former[0]);
    return isHers ? found : this.directory.claimantsOf(text);
  }

  private entriesOf(student: KnownStudent): ClassEntry[] {
    return this.byStudent.get(student) ?? [];
  }

  /** Case counts only if it tells two submissions apart. */
  private submissionsNamed(text: string): ClassEntry[] {
    const alike = this.bySubmission.get(handleOf(text)) ?? [];
    const exact = alike.filter(({ submission }) => submission === text);
    return exact.length > 0 ? exact : alike;
  }

  /** Returns a clause with a text for each meaning that has no other. */
  private adviceFor(students: readonly KnownStudent[], named: readonly ClassEntry[]): string {
    const isClear = (text: string): boolean =>
      text !== "" && this.directory.claimantsOf(text).length === 1 && this.submissionsNamed(text).length === 0;
    const choices = students.slice(0, CHOICES_SHOWN).map((student) => {
      const { login, name, id, handles = [] } = student;
      const own = this.entriesOf(student).at(0)?.submission ?? absenteeName(student);
      return `"${[login, name, id, ...handles].find(isClear) ?? PREFIX + own}" for ${fullLabelsOf([student])}`;
    });
    const files = named.map(({ submission }) => `"${PREFIX}${submission}" for that submission`);
    return `write ${[...choices, ...files].join(", or ")}`;
  }
}

const CHOICES_SHOWN = 3;

/** A full name may start or end with the last name, or have only one of its words. */
function mayBeLastName(last: string, name: string): boolean {
  const [parts, wholes] = [last, name].map((text) => [text, ...plainSpellingsOf(text)].map(keepAlphanumerics));
  return (
    wholes.some((whole) => parts.some((part) => whole.startsWith(part) || whole.endsWith(part))) ||
    wordsOf(last).some((word) => wordsOf(name).includes(word))
  );
}

/** @param ungraded further submissions, such as those of other shards */
export function classListOf(file: GradesFile, ungraded: readonly string[] = []): ClassList {
  const { grades, absent = [], students = [] } = withTable(file);
  const submitted = grades.filter(({ isAbsent }) => !isAbsent).map(({ submission }) => submission);
  const entries = new Map([...submitted, ...ungraded].map((submission) => [submission, [] as KnownStudent[]]));
  const people = students.map((row) => ({
    ...personOf(row),
    ...pastOfRow(row),
    key: row.key,
    submissions: row.submissions,
  }));
  for (const person of people) for (const { name } of person.submissions) entries.get(name)?.push(person);
  const absentees = new Set(
    [...absent, ...grades.flatMap((grade) => (grade.isAbsent && grade.students) || [])].map(studentKey),
  );
  const without = people.filter(({ submissions }) => !submissions.some(({ name }) => entries.has(name)));
  return new ClassList(
    [...entries].map(([submission, own]) => ({ submission, students: own })),
    without.filter(({ key }) => absentees.has(key)),
    without.filter(({ key }) => !absentees.has(key)),
    file.ledger,
  );
}
