/** Handles `--match` and `--gradebook-match`, with which an instructor assigns a submission to a student. */
import { UsageError } from "../../base/usage-error";
import type { HandedIn } from "../intake/handed-in";
import { Confirmed } from "../roster/match/confirmed";
import type { Roster } from "../roster/roster";

export interface Matches {
  /** The saved and the typed values of `--match`. */
  all: readonly string[] | undefined;
  typed: readonly string[] | undefined;
  typedForGradebook: readonly string[] | undefined;
}

/**
 * Adds the `--match` assignments. Only new ones are checked, because a saved one may name a submission that is gone.
 *
 * @throws UsageError
 */
export function withMatches(submissions: readonly HandedIn[], { all, typed, typedForGradebook }: Matches): HandedIn[] {
  const names = submissions.map(({ name }) => name);
  new Confirmed("--match", typed).checkSubmissions(names);
  new Confirmed("--gradebook-match", typedForGradebook).checkSubmissions(names);
  return new Confirmed("--match", all).addedTo(submissions);
}

/** @throws UsageError if `--match` names a student who isn't on the roster */
export function checkMatches(
  submissions: readonly HandedIn[],
  match: Matches["all"],
  roster: Roster | undefined,
): void {
  if (match === undefined) return;
  if (roster === undefined) throw new UsageError("--match needs --roster. For a gradebook, use --gradebook-match.");
  const names = submissions.map(({ name }) => name);
  new Confirmed("--match", match).checkStudents(names, roster.directory, "roster");
}
