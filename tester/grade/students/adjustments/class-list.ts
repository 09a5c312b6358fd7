/**
 * Finds the submission that an instructor means in an adjustment or in --only: by its name, or by a student's name, id
 * or login.
 */
import { isAscii } from "../../../base/text/ascii";
import { submissionsOfOtherShards, type Grade, type GradesFile, type LedgerRow } from "../../result";
import { Directory, type KnownStudent } from "../match/directory";
import { fullLabelsOf, headcountOf } from "../match/match";
import { normalizeHandle } from "../../roster/spellings";
import { isNoTeam } from "../../roster/table/person";
import { absenteeName, studentKey } from "../../student";
import { historyOfRow, personOf } from "../table";

interface ClassEntry {
  submission: string;
  students: readonly KnownStudent[];
}

/** The result of looking up a name. `objection` is a clause that follows the name in an error message. */
export type NameLookup =
  | { entries: readonly ClassEntry[] }
  | {
      objection: string;
      isUnknown?: true;
      /** Set if the name is known, but isn't that of anyone in the class. */
      isOutside?: true;
      /** If the name has several meanings, their submissions. */ among?: readonly ClassEntry[];
    };

/** What a table's column says about a name in it. */
export type NameKind = "submission" | "student" | "either";

/**
 * Returns the keys of the students whom a name matched in an earlier grading, or undefined if it never matched
 * anything.
 */
export type EarlierNameLookup = (word: string) => readonly string[] | undefined;

/** Marks a name as that of a submission. The graded folder has its copy under the same path. */
const SUBMISSION_PREFIX = "submissions/";

export class ClassList {
  private readonly directory: Directory<KnownStudent>;
  private readonly bySubmission: ReadonlyMap<string, ClassEntry[]>;
  private readonly byStudent = new Map<KnownStudent, ClassEntry[]>();

  /**
   * @param absent the students who submitted nothing, and may get points by an adjustment
   * @param others further students, whose names could be confused with those
   * @param ledger the download's entries, whose names count if a text means nothing else
   * @param adjustedMembers the keys of the members of teams who had rows of their own in the last grading
   */
  constructor(
    private readonly entries: readonly ClassEntry[],
    private readonly absent: readonly KnownStudent[] = [],
    private readonly others: readonly KnownStudent[] = [],
    private readonly ledger: readonly LedgerRow[] = [],
    private readonly lookUpEarlier: EarlierNameLookup = () => undefined,
    private readonly adjustedMembers: readonly (string | undefined)[] = [],
  ) {
    for (const student of [...absent, ...others]) this.byStudent.set(student, []);
    for (const entry of entries)
      for (const student of entry.students) this.byStudent.set(student, [...this.entriesOf(student), entry]);
    this.bySubmission = Map.groupBy(entries, ({ submission }) => normalizeHandle(submission));
    this.directory = new Directory([...this.byStudent.keys()]);
  }

  /**
   * Returns the list with an entry for each student who submitted nothing, and with a lookup of the names in earlier
   * gradings.
   */
  forAdjustments(earlier?: EarlierNameLookup, before: readonly Grade[] = []): ClassList {
    const added = this.absent.map((student) => ({ submission: absenteeName(student), students: [student] }));
    const members = before.flatMap(({ memberAdjustments = [] }) => memberAdjustments.map(({ member }) => member));
    return new ClassList([...this.entries, ...added], [], this.others, this.ledger, earlier, members);
  }

  /** Returns the keys of the students whom a text fits, or undefined if it has never fitted anything. */
  keysOf(text: string): readonly string[] | undefined {
    const lookup = this.resolveName(text);
    const member = this.memberNamed(text, "either");
    if (member !== undefined) return [member.key];
    if ("entries" in lookup) return lookup.entries.flatMap(({ students }) => students.map(studentKey));
    return lookup.isUnknown ? undefined : (this.lookUpEarlier(text) ?? this.directory.lookUp(text).map(studentKey));
  }

  /** All known names, for "did you mean" suggestions. */
  get names(): string[] {
    const students = this.entries.flatMap((entry) => entry.students);
    const own = students.flatMap(({ name, id, login }) => [name, id, login]);
    return [...this.entries.map(({ submission }) => submission), ...own].filter(Boolean);
  }

  /** Returns the entries that a misread name may be meant for. */
  entriesBeyondAscii(): ClassEntry[] {
    return this.entries.filter(
      ({ submission, students }) =>
        ![submission, ...students.flatMap(({ name, id, login, team }) => [name, id, login, team])].every((text = "") =>
          isAscii(text),
        ),
    );
  }

  has(submission: string): boolean {
    return this.submissionsNamed(submission).some((entry) => entry.submission === submission);
  }

  /** Returns the submissions of the students with these keys. */
  submissionsOf(keys: readonly string[]): string[] {
    return this.entriesWith(keys).map(({ submission }) => submission);
  }

  /** Whether several students share the submission. */
  isShared(submission: string): boolean {
    return this.submissionsNamed(submission).some(({ students }) => students.length > 1);
  }

  /**
   * Returns the student whom a text names, if she shares her submission with a team. `doubt` is a clause, if the text
   * also names the team or its submission.
   */
  memberNamed(text: string, kind: NameKind): { key: string; doubt?: string } | undefined {
    const lookup = this.resolveName(text, kind);
    const [entry] = "entries" in lookup ? lookup.entries : [];
    if (kind === "submission" || text.startsWith(SUBMISSION_PREFIX) || !(entry?.students.length > 1)) return undefined;
    const student = this.directory.lookUp(text).find((each) => entry.students.includes(each));
    if (student === undefined) {
      const [key, other] = this.namesTeam(text) ? [] : (this.lookUpEarlier(text) ?? []);
      return key === undefined || other !== undefined ? undefined : { key };
    }
    if (kind === "student" || !this.namesTeam(text)) return { key: studentKey(student) };
    const own = this.clearNameOf(student);
    const alone = own === undefined ? 'put it in a column "login" or "id"' : `write "${own}"`;
    const team = `write "${SUBMISSION_PREFIX}${entry.submission}"`;
    return {
      key: studentKey(student),
      doubt: `names both a team and one member: for the team, ${team}, and for the member alone, ${alone}`,
    };
  }

  /** Whether a text is the name of a team, a submission or a file in the download. */
  private namesTeam(text: string): boolean {
    const isEntry = this.ledger.some(({ entry }) => entry === text);
    return isEntry || this.submissionsNamed(text).length > 0 || this.directory.team(text).length > 0;
  }

  /** Returns a text that names only this student, if there is one. */
  private clearNameOf({ login, name, id, handles = [] }: KnownStudent): string | undefined {
    return [login, name, id, ...handles].find(
      (text) => this.directory.lookUp(text).length === 1 && !this.namesTeam(text),
    );
  }

  /** Whether a student's last grade was for this submission. On Gradescope, a new partner changes its name. */
  private wasGradedFor({ lastSubmission, lastEntry }: KnownStudent, { submission }: ClassEntry): boolean {
    return (
      lastSubmission === submission ||
      this.ledger.some((row) => row.entry === lastEntry && row.submission === submission)
    );
  }

  /** Looks up a name from a table. It never guesses: a text that could mean two students gets an objection. */
  resolveName(text: string, kind: NameKind = "either"): NameLookup {
    if (text.startsWith(SUBMISSION_PREFIX)) return this.resolveName(text.slice(SUBMISSION_PREFIX.length), "submission");
    const namedEntries = this.submissionsNamed(text);
    const namedStudents = this.directory.lookUp(text);
    const studentEntries = namedStudents.flatMap((student) => this.entriesOf(student));
    if (namedEntries.length === 1 && (kind === "submission" || namedStudents.length === 0))
      return { entries: namedEntries };
    if (namedStudents.length > 1)
      return {
        objection: `matches ${headcountOf(namedStudents)}: ${this.adviceFor(namedStudents, namedEntries)}`,
        among: [...studentEntries, ...namedEntries],
      };
    return namedStudents.length === 0
      ? this.resolveOtherName(text)
      : this.resolveStudent(namedStudents[0], namedEntries, kind);
  }

  /**
   * Resolves a text that names exactly one student, and perhaps also a submission.
   *
   * @param namedEntries the submissions that have the same name as the student
   */
  private resolveStudent(student: KnownStudent, namedEntries: readonly ClassEntry[], kind: NameKind): NameLookup {
    const studentEntries = this.entriesOf(student);
    const isOutside = studentEntries.length === 0 && this.others.includes(student);
    // The submission of that name is her own, or she isn't in the class, so the text can only mean that submission.
    if (namedEntries.length === 1 && (studentEntries.includes(namedEntries[0]) || isOutside))
      return { entries: namedEntries };
    // The text is both her name and the name of somebody else's submission, and the column doesn't say which is meant.
    if (namedEntries.length === 1 && kind === "either") {
      const owners = fullLabelsOf(namedEntries[0].students) || "nobody";
      const objection = `is ${fullLabelsOf([student])}, but the submission of that name belongs to ${owners}`;
      return {
        objection: `${objection}: ${this.adviceFor([student], namedEntries)}`,
        among: [...studentEntries, ...namedEntries],
      };
    }
    if (studentEntries.length > 0) return { entries: studentEntries };
    return isOutside
      ? { objection: "submitted nothing, and isn't on the roster", isOutside }
      : { objection: "submitted nothing" };
  }

  /**
   * Resolves a text that names no current student. It tries the name of a file in the download, then a team's name, and
   * then the students whom the text matched in an earlier grading.
   */
  private resolveOtherName(text: string): NameLookup {
    const submission = this.ledger.find(({ entry }) => entry === text)?.submission;
    const members = isNoTeam(text) ? [] : this.directory.team(text);
    const keys = members.length > 0 ? members.map(studentKey) : this.lookUpEarlier(text);
    const namedEntries = this.entries.filter((each) => each.submission === submission);
    // The adjustment still applies if a new partner has joined these students. It must not apply if they have joined
    // somebody else's submission. A member's own row follows her.
    const isTheirs = (entry: ClassEntry): boolean =>
      members.length > 0 ||
      (keys!.length === 1 && this.adjustedMembers.includes(keys![0])) ||
      entry.students.every((each) => keys!.includes(studentKey(each)) || !this.wasGradedFor(each, entry));
    const entries = namedEntries.length > 0 ? namedEntries : this.entriesWith(keys ?? []).filter(isTheirs);
    if (entries.length > 0) return { entries };
    if (keys !== undefined) return { objection: "is no longer in the class", isOutside: true };
    return { objection: "matches no submission and no student on the roster", isUnknown: true };
  }

  private entriesWith(keys: readonly string[]): ClassEntry[] {
    return this.entries.filter(({ students }) => students.some((student) => keys.includes(studentKey(student))));
  }

  private entriesOf(student: KnownStudent): ClassEntry[] {
    return this.byStudent.get(student) ?? [];
  }

  /** Case counts only if it tells two submissions apart. */
  private submissionsNamed(text: string): ClassEntry[] {
    const alike = this.bySubmission.get(normalizeHandle(text)) ?? [];
    const exact = alike.filter(({ submission }) => submission === text);
    return exact.length > 0 ? exact : alike;
  }

  /** Returns a clause that suggests an unambiguous name for each of these students and submissions. */
  private adviceFor(students: readonly KnownStudent[], namedEntries: readonly ClassEntry[]): string {
    const choices = students.slice(0, CHOICES_SHOWN).map((student) => {
      const own = this.entriesOf(student).at(0)?.submission ?? absenteeName(student);
      return `"${this.clearNameOf(student) ?? SUBMISSION_PREFIX + own}" for ${fullLabelsOf([student])}`;
    });
    const files = namedEntries.map(({ submission }) => `"${SUBMISSION_PREFIX}${submission}" for that submission`);
    return `write ${[...choices, ...files].join(", or ")}`;
  }
}

const CHOICES_SHOWN = 3;

/** The list also has the submissions of other shards. */
export function buildClassList(file: GradesFile): ClassList {
  const { grades, absent = [], students = [] } = file;
  const submitted = grades.filter(({ isAbsent }) => !isAbsent).map(({ submission }) => submission);
  const ungraded = submissionsOfOtherShards(file);
  const entries = new Map([...submitted, ...ungraded].map((submission) => [submission, [] as KnownStudent[]]));
  const people = students.map((row) => ({
    ...personOf(row),
    ...historyOfRow(row),
    key: row.key,
    submissions: row.submissions,
  }));
  for (const person of people) for (const { name } of person.submissions) entries.get(name)?.push(person);
  const absentees = new Set(
    [...absent, ...grades.flatMap((grade) => (grade.isAbsent && grade.students) || [])].map(studentKey),
  );
  const withoutSubmission = people.filter(({ submissions }) => !submissions.some(({ name }) => entries.has(name)));
  return new ClassList(
    [...entries].map(([submission, own]) => ({ submission, students: own })),
    withoutSubmission.filter(({ key }) => absentees.has(key)),
    withoutSubmission.filter(({ key }) => !absentees.has(key)),
    file.ledger,
  );
}
