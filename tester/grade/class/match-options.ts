/** Handles `--match` and `--gradebook-match`, with which an instructor assigns a submission to a student. */
import { UsageError } from "../../base/usage-error";
import type { Choices } from "../folder/choices";
import type { HandedIn } from "../intake/handed-in";
import { Confirmed } from "../roster/match/confirmed";
import type { Roster } from "../roster/roster";

/**
 * Adds the `--match` assignments. Only new ones are checked, because a saved one may name a submission that is gone.
 * @param options the typed and the saved options combined
 * @throws UsageError
 */
export function withMatches(submissions: readonly HandedIn[], typed: Choices, options: Choices): HandedIn[] {
  const names = submissions.map(({ name }) => name);
  new Confirmed("--match", typed.match).checkSubmissions(names);
  new Confirmed("--gradebook-match", typed.gradebookMatch).checkSubmissions(names);
  if (typed.gradebookMatch !== undefined && options.gradebook === undefined)
    throw new UsageError("--gradebook-match needs --gradebook. For a roster, use --match.");
  return new Confirmed("--match", options.match).addedTo(submissions);
}

/** @throws UsageError if `--match` names a student who isn't on the roster */
export function checkMatches(submissions: readonly HandedIn[], { match }: Choices, roster: Roster | undefined): void {
  if (match === undefined) return;
  if (roster === undefined) throw new UsageError("--match needs --roster. For a gradebook, use --gradebook-match.");
  const names = submissions.map(({ name }) => name);
  new Confirmed("--match", match).checkStudents(names, roster.directory, "roster");
}
