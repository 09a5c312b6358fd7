/** Finds the submission that an instructor means by a name: its own, or a student's name, id or login. */
import { handleOf } from "../roster/owners";
import type { Student } from "../roster/student";

/** A student, with all the ids and logins that a roster has. */
type Known = Student & { handles?: readonly string[] };

export interface Entry {
  submission: string;
  students: readonly Known[];
}

/** What a name means. `objection` is a clause that follows the name. */
export type Meant = { entries: readonly Entry[]; isByStudent: boolean } | { objection: string; isUnknown?: true };

/** Case and the order of words don't matter: `Quill, Ada` is `ada quill`. */
function wordsOf(name: string): string {
  return handleOf(name)
    .split(/[\s,]+/)
    .sort()
    .join(" ");
}

function isCalled({ name, id, login, handles = [] }: Known, text: string): boolean {
  const isHandle = [id, login, ...handles].some((handle) => handle !== "" && handleOf(handle) === handleOf(text));
  return isHandle || (name !== "" && wordsOf(name) === wordsOf(text));
}

export class ClassList {
  /** @param enrolled the students of the roster, at least those who handed in nothing */
  constructor(
    private readonly entries: readonly Entry[],
    private readonly enrolled: readonly Known[] = [],
  ) {}

  /** All that a name may be, for a suggestion. */
  get names(): string[] {
    const students = this.entries.flatMap((entry) => entry.students);
    const own = students.flatMap(({ name, id, login }) => [name, id, login]);
    return [...this.entries.map(({ submission }) => submission), ...own].filter(Boolean);
  }

  /** A submission's exact name counts first, then a student's, then a submission's in any case. It never guesses. */
  meantBy(text: string): Meant {
    const exact = this.entries.filter(({ submission }) => submission === text);
    if (exact.length > 0) return { entries: exact, isByStudent: false };
    const everybody = [...this.entries.flatMap(({ students }) => students), ...this.enrolled];
    const called = everybody.filter((student) => isCalled(student, text));
    const people = new Set(called.map(({ name, id, login }) => JSON.stringify([name, id, login])));
    if (people.size > 1) return { objection: `can mean ${people.size} students: name the submission` };
    const entries = this.entries.filter(({ students }) => students.some((student) => called.includes(student)));
    if (entries.length > 0) return { entries, isByStudent: true };
    if (called.length > 0) return { objection: "handed in nothing" };
    const alike = this.entries.filter(({ submission }) => handleOf(submission) === handleOf(text));
    if (alike.length === 1) return { entries: alike, isByStudent: false };
    return { objection: "is no submission and no student of the roster", isUnknown: true };
  }
}
