/** The matches that an instructor has confirmed with `--match` or `--gradebook-match`, such as `mary-ann=mstone`. */
import { nearest, UsageError } from "../../../base/usage-error";
import { shownLine } from "../../../base/text/shown";
import type { AuthorInfo } from "../../intake/author-info";
import type { Grade } from "../../result";
import { Directory, type KnownStudent } from "./directory";
import { confirmedOwners } from "./owners";

/**
 * Normalizes a submission's name to its printed form, so that a suggested `--match` option still matches when pasted.
 */
function keyOf(submission: string): string {
  return shownLine(submission.normalize("NFC"));
}

function partsOf(text: string): [submission: string, who: string] {
  const at = text.lastIndexOf("=");
  return [keyOf(text.slice(0, Math.max(0, at))), text.slice(at + 1).trim()];
}

/** Keeps the last value for each submission. */
export function latestOf(texts: readonly string[]): string[] {
  return [...bySubmission(texts).values()];
}

/** Drops the values for the submissions to which `now` gives another student than `grades` or `before` did. */
export function withoutReassigned(
  texts: readonly string[],
  before: readonly string[] = [],
  now: readonly string[] = [],
  grades: readonly Pick<Grade, "submission" | "students">[] = [],
): string[] {
  const old = new Map(before.map(partsOf));
  const owners = new Map(grades.map(({ submission, students }) => [keyOf(submission), students]));
  const isReassigned = ([submission, who]: [string, string]): boolean => {
    const students = owners.get(submission);
    if (students?.length !== 1 || old.get(submission) === who) return (old.get(submission) ?? who) !== who;
    return confirmedOwners(new Directory(students), who).length === 0;
  };
  const reassigned = new Map(now.map(partsOf).filter(isReassigned));
  return texts.filter((text) => !reassigned.has(partsOf(text)[0]));
}

function bySubmission(texts: readonly string[]): Map<string, string> {
  return new Map(texts.map((text) => [partsOf(text)[0], text]));
}

export class Confirmed {
  private readonly texts: ReadonlyMap<string, string>;

  /** @param texts the option's values, as typed */
  constructor(
    readonly option: "--match" | "--gradebook-match",
    texts: readonly string[] = [],
  ) {
    this.texts = bySubmission(texts);
  }

  /** Returns a submission's student as typed, "" for no one, or undefined if the instructor gave no match. */
  of(submission: string): string | undefined {
    const text = this.texts.get(keyOf(submission));
    return text === undefined ? undefined : partsOf(text)[1];
  }

  /** Returns the submissions, each with the instructor's match added to its author information. */
  addedTo<T extends { name: string }>(submissions: readonly T[]): (T & AuthorInfo)[] {
    return submissions.map((each) => ({ ...each, confirmed: this.of(each.name) }));
  }

  /** @throws UsageError if a match names an unknown submission */
  checkSubmissions(names: readonly string[]): void {
    const known = new Set(names.map(keyOf));
    for (const [submission, text] of this.texts) {
      if (submission === "")
        throw new UsageError(`${this.option} takes a submission and a student, such as ada-2=ada, not "${text}".`);
      if (!known.has(submission))
        throw new UsageError(
          `${this.option} ${text}: there is no submission "${submission}". Did you mean ${nearest(submission, names)}?`,
        );
    }
  }

  /** @throws UsageError if a match for one of these submissions names a student who isn't in the table */
  checkStudents<T extends KnownStudent>(names: readonly string[], directory: Directory<T>, table: string): void {
    for (const name of names) {
      const who = this.of(name);
      if (!who || confirmedOwners(directory, who).length > 0) continue;
      const { length } = directory.lookUp(who);
      const problem = length > 1 ? `${length} students match "${who}"` : `no student matches "${who}"`;
      throw new UsageError(
        `${this.option} ${name}=${who}: ${problem} in the ${table}. Use an id or a login, or end it with "=" for nobody.`,
      );
    }
  }
}
