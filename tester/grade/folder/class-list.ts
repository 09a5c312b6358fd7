/** Finds a submission by its name, or by a student's name, id or login. */
import { groupBy } from "../../base/group-by";
import { aliasesOf, Directory, type KnownStudent } from "../roster/match/directory";
import { handleOf } from "../roster/match/spellings";
import type { GradesFile, Grade } from "../result";
import { fullLabelsOf } from "../roster/match/match";
import { absenteeName } from "../student";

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
      /** If several students have this name, their submissions. */ among?: readonly ClassEntry[];
    };

type ListedStudent = KnownStudent & { entries: ClassEntry[] };

function keyOf({ name, id, login }: KnownStudent): string {
  return JSON.stringify([name, id, login]);
}

export class ClassList {
  private readonly directory: Directory<ListedStudent>;
  private readonly absent: readonly KnownStudent[];
  private readonly bySubmission: ReadonlyMap<string, ClassEntry[]>;

  /** @param enrolled the students on the roster, or at least those who submitted nothing */
  constructor(
    private readonly entries: readonly ClassEntry[],
    enrolled: readonly KnownStudent[] = [],
  ) {
    const students = new Map<string, ListedStudent>();
    const listed = (student: KnownStudent): ListedStudent => {
      const { name, id, login, handles = [id, login, ...aliasesOf(student)] } = student;
      const key = keyOf(student);
      if (!students.has(key)) students.set(key, { name, id, login, handles, entries: [] });
      return students.get(key)!;
    };
    for (const entry of entries) for (const student of entry.students) listed(student).entries.push(entry);
    this.absent = enrolled.filter((student) => listed(student).entries.length === 0);
    this.bySubmission = groupBy(entries, ({ submission }) => handleOf(submission));
    this.directory = new Directory([...students.values()]);
  }

  /** Returns the list with an entry for each student who submitted nothing. */
  withAbsentees(): ClassList {
    const added = this.absent.map((student) => ({ submission: absenteeName(student), students: [student] }));
    return added.length === 0 ? this : new ClassList([...this.entries, ...added]);
  }

  /** All known names, for "did you mean" suggestions. */
  get names(): string[] {
    const students = this.entries.flatMap((entry) => entry.students);
    const own = students.flatMap(({ name, id, login }) => [name, id, login]);
    return [...this.entries.map(({ submission }) => submission), ...own].filter(Boolean);
  }

  /**
   * Returns a warning if the text selects one student's submission but is also another student's full name, or selects
   * a team by one member.
   */
  cautionFor(text: string): string[] {
    const meant = this.meantBy(text);
    const entries = "entries" in meant ? meant.entries : [];
    const owners = entries.flatMap(({ students }) => students);
    if (
      entries.length === 1 &&
      owners.length > 1 &&
      this.directory.lookUp(text).some((each) => each.entries.includes(entries[0]))
    )
      return [`"${text}" selects the submission of a whole team: ${fullLabelsOf(owners)}.`];
    const named = this.directory.byName(text);
    if (owners.length === 0 || named.length === 0) return [];
    if (named.some((student) => student.entries.some((entry) => entries.includes(entry)))) return [];

    return [`"${text}" selects the submission of ${fullLabelsOf(owners)}, not that of ${fullLabelsOf(named)}.`];
  }

  /**
   * Looks for an exact submission name, then for a student, then for a submission name ignoring case. It never guesses.
   */
  meantBy(text: string): NameLookup {
    const alike = this.bySubmission.get(handleOf(text)) ?? [];
    const exact = alike.filter(({ submission }) => submission === text);
    if (exact.length > 0) return { entries: exact, isByStudent: false };
    const called = this.directory.lookUp(text);
    const entries = called.flatMap((student) => student.entries);
    if (called.length > 1)
      return { objection: `matches ${called.length} students: name the submission`, among: entries };
    if (entries.length > 0) return { entries, isByStudent: true };
    if (called.length > 0) return { objection: "submitted nothing" };
    if (alike.length === 1) return { entries: alike, isByStudent: false };
    return { objection: "matches no submission and no student on the roster", isUnknown: true };
  }
}

/**
 * @param ungraded further submissions, whose students are unknown
 * @param roster adds further ids and logins to the stored students who have none
 */
export function classListOf(
  { grades, absent }: Pick<GradesFile, "grades" | "absent">,
  ungraded: readonly string[] = [],
  roster: readonly KnownStudent[] = [],
): ClassList {
  const known = new Map(roster.map((student) => [keyOf(student), student]));
  const inFull = (student: KnownStudent): KnownStudent =>
    student.aliases ? student : (known.get(keyOf(student)) ?? student);
  const all: Pick<Grade, "submission" | "students">[] = [...grades, ...ungraded.map((submission) => ({ submission }))];
  const entries = all.map(({ submission, students = [] }) => ({ submission, students: students.map(inFull) }));
  return new ClassList(entries, absent?.map(inFull));
}
