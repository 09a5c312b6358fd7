/**
 * The matches of submissions to students that an instructor has confirmed with `--match`, such as `mary-ann=mstone`.
 *
 * The grades folder saves them, because a column in the roster would be lost with the next export.
 */
import { without } from "../../../base/lists";
import { findNearestName, UsageError } from "../../../base/usage-error";
import { shownLine } from "../../../base/text/shown";
import type { AuthorInfo } from "../../intake/author-info";
import { accountIn } from "../../platforms/platforms";
import type { Directory, KnownStudent } from "./directory";
import { confirmedOwners } from "./owners";
import { fullLabelsOf, headcountOf } from "./match";

/**
 * Normalizes a submission's name to its printed form, so that a suggested `--match` option still matches when pasted.
 */
function keyOf(submission: string): string {
  return shownLine(submission.normalize("NFC"));
}

function parseMatch(text: string): [submission: string, who: string] {
  const at = text.lastIndexOf("=");
  return [keyOf(text.slice(0, Math.max(0, at))), text.slice(at + 1).trim()];
}

/** Keeps the last value for each submission. */
export function latestMatches(texts: readonly string[]): string[] {
  return [...bySubmission(texts).values()];
}

/** Returns the values for the submissions that `accepts` selects. */
export function filterMatches(texts: readonly string[], accepts: (submission: string) => boolean): string[] {
  return texts.filter((text) => accepts(parseMatch(text)[0]));
}

function bySubmission(texts: readonly string[]): Map<string, string> {
  return new Map(texts.map((text) => [parseMatch(text)[0], text]));
}

/** Returns the names that a match may have: those of the submissions, and of their discarded attempts. */
export function matchableNames(
  submissions: readonly { name: string; discarded?: readonly string[] | undefined }[],
): string[] {
  return submissions.flatMap(({ name, discarded = [] }) => [name, ...discarded]);
}

export class ConfirmedMatches {
  private readonly texts: ReadonlyMap<string, string>;

  /** @param matches the values as typed */
  constructor(matches: readonly string[] = []) {
    this.texts = bySubmission(matches);
  }

  /** Returns a submission's student as typed, "" for no one, or undefined if the instructor gave no match. */
  of(submission: string): string | undefined {
    const text = this.texts.get(keyOf(submission));
    return text === undefined ? undefined : parseMatch(text)[1];
  }

  /**
   * Returns the submissions, each with the instructor's match added to its author information. A match for a replaced
   * attempt passes to the next one from the same account.
   */
  applyTo<T extends AuthorInfo & { name: string }>(submissions: readonly T[]): (T & AuthorInfo)[] {
    const replaced = [...this.unknownAmong(matchableNames(submissions))].reverse();
    const inherited = ({ name, platform }: T): string | undefined => {
      const account = accountIn(name, platform);
      const earlier = account && replaced.find((each) => accountIn(each, platform) === account);
      return earlier ? this.of(earlier) : undefined;
    };
    return submissions.map((each) => ({ ...each, confirmed: this.of(each.name) ?? inherited(each) }));
  }

  /** Returns the submissions that a match names, but the class lacks. */
  unknownAmong(names: readonly string[]): Set<string> {
    return new Set(without(this.texts.keys(), names.map(keyOf)));
  }

  /**
   * @param published submissions that may be gone, but can still be given to nobody
   * @throws UsageError if a match names an unknown submission
   */
  checkSubmissions(names: readonly string[], published: ReadonlySet<string> = new Set()): void {
    const [known, gone] = [names, [...published]].map((all) => new Set(all.map(keyOf)));
    for (const [submission, text] of this.texts) {
      if (submission === "")
        throw new UsageError(`--match takes a submission and a student, such as ada-2=ada, not "${text}".`);
      if (!known.has(submission) && !(gone.has(submission) && parseMatch(text)[1] === ""))
        throw new UsageError(
          `--match ${text}: there is no submission "${submission}". Did you mean ${findNearestName(submission, names)}?`,
        );
    }
  }

  /**
   * @param isNew whether a submission's match is new. An older one may name a student who has left, or has got a
   *   namesake.
   * @throws UsageError if a new match for one of these submissions fits several students, or nobody
   */
  checkStudents<T extends KnownStudent>(
    names: readonly string[],
    directory: Directory<T>,
    isNew: (name: string) => boolean,
  ): void {
    for (const name of names) {
      const who = this.of(name);
      if (who && isNew(name)) checkOwners(name, who, directory);
    }
  }
}

/** @throws UsageError */
function checkOwners<T extends KnownStudent>(submission: string, who: string, directory: Directory<T>): void {
  if (confirmedOwners(directory, who).length > 0) return;
  const found = directory.lookUp(who);
  if (found.length === 1)
    throw new UsageError(
      `--match ${submission}=${who}: "${who}" is both a team and ${fullLabelsOf(found)}. Use this student's name or id, or the login of a member of the team.`,
    );
  const problem =
    found.length > 1
      ? `${headcountOf(found)} match "${who}": ${fullLabelsOf(found.slice(0, NAMES_SHOWN))}`
      : `no student matches "${who}"`;
  throw new UsageError(
    `--match ${submission}=${who}: ${problem}. Use an id or a login, or end it with "=" for nobody.`,
  );
}

const NAMES_SHOWN = 3;
