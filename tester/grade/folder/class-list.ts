/** Finds the submission that an instructor means by a name: its own, or a student's name, id or login. */
import { groupBy } from "../../base/group-by";
import { Directory, type Known } from "../roster/match/directory";
import { fullLabelOf } from "../roster/match/match";
import { handleOf } from "../roster/match/spellings";

export interface Entry {
  submission: string;
  students: readonly Known[];
}

/** What a name means. `objection` is a clause that follows the name. */
export type Meant =
  | { entries: readonly Entry[]; isByStudent: boolean }
  | { objection: string; isUnknown?: true; /** The submissions of several namesakes. */ among?: readonly Entry[] };

/** A student, with what they handed in. */
type Listed = Known & { entries: Entry[] };

export class ClassList {
  private readonly directory: Directory<Listed>;
  private readonly bySubmission: ReadonlyMap<string, Entry[]>;

  /** @param enrolled the students of the roster, at least those who handed in nothing */
  constructor(
    private readonly entries: readonly Entry[],
    enrolled: readonly Known[] = [],
  ) {
    const students = new Map<string, Listed>();
    const listed = ({ name, id, login, handles }: Known): Listed => {
      const key = JSON.stringify([name, id, login]);
      if (!students.has(key)) students.set(key, { name, id, login, ...(handles && { handles }), entries: [] });
      return students.get(key)!;
    };
    for (const entry of entries) for (const student of entry.students) listed(student).entries.push(entry);
    enrolled.forEach(listed);
    this.bySubmission = groupBy(entries, ({ submission }) => handleOf(submission));
    this.directory = new Directory([...students.values()]);
  }

  /** All that a name may be, for a suggestion. */
  get names(): string[] {
    const students = this.entries.flatMap((entry) => entry.students);
    const own = students.flatMap(({ name, id, login }) => [name, id, login]);
    return [...this.entries.map(({ submission }) => submission), ...own].filter(Boolean);
  }

  /** Returns a sentence if a text means one student's submission, and is another student's whole name. */
  cautionFor(text: string): string[] {
    const meant = this.meantBy(text);
    const entries = "entries" in meant ? meant.entries : [];
    const owners = entries.flatMap(({ students }) => students);
    const named = this.directory.byName(text);
    if (owners.length === 0 || named.length === 0) return [];
    if (named.some((student) => student.entries.some((entry) => entries.includes(entry)))) return [];
    const [whose, others] = [owners, named].map((people) => people.map(fullLabelOf).join(" and "));
    return [`"${text}" means the submission of ${whose}, and not that of ${others}.`];
  }

  /** A submission's exact name counts first, then a student's, then a submission's in any case. It never guesses. */
  meantBy(text: string): Meant {
    const alike = this.bySubmission.get(handleOf(text)) ?? [];
    const exact = alike.filter(({ submission }) => submission === text);
    if (exact.length > 0) return { entries: exact, isByStudent: false };
    const called = this.directory.called(text);
    const entries = called.flatMap((student) => student.entries);
    if (called.length > 1)
      return { objection: `can mean ${called.length} students: name the submission`, among: entries };
    if (entries.length > 0) return { entries, isByStudent: true };
    if (called.length > 0) return { objection: "handed in nothing" };
    if (alike.length === 1) return { entries: alike, isByStudent: false };
    return { objection: "is no submission and no student of the roster", isUnknown: true };
  }
}
