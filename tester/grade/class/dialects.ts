/**
 * Assigns each submission its student's dialect, a variant of Raft that the course may give to individual students.
 *
 * The dialects are listed on the roster, because people can edit a roster and the grader then needs no second list.
 */
import { defaultProtocol } from "../../course/registry";
import type { StagedSubmission } from "../candidate/staged-submission";
import type { HandedIn } from "../intake/handed-in";
import type { Enrollment } from "../roster/roster";
import { Teams } from "../students/teams";
import { dialects as all } from "../../protocols/protocols";
import type { Dialect } from "../../protocols/raft/dialects/dialect";
import { indexBy } from "../../base/index-by";
import { findNearestName, UsageError } from "../../base/usage-error";

/** @throws UsageError */
export function dialectNamed(name: string): Dialect {
  const found = all.find((each) => each.name === name);
  if (found !== undefined) return found;
  throw new UsageError(describeUnknownDialect(name));
}

function describeUnknownDialect(name: string): string {
  const names = all.map((each) => each.name);
  return `There is no dialect "${name}". Did you mean ${findNearestName(name, names)}?`;
}

/**
 * Adds each student's dialect to their submission. A team uses the dialect of its first member who has one.
 *
 * @param handedIn the same submissions, with what the platform says about their authors
 */
export function withDialects(
  stagedSubmissions: readonly StagedSubmission[],
  roster: Enrollment | undefined,
  handedIn: readonly HandedIn[] = [],
): readonly StagedSubmission[] {
  if (roster === undefined) return stagedSubmissions;
  const authorInfo = indexBy(handedIn, "name");
  const teams = new Teams(roster, handedIn);
  return stagedSubmissions.map((staged) => {
    const name = teams
      .ownershipOf(authorInfo.get(staged.name) ?? staged)
      .owners.find(({ dialect }) => dialect !== "")?.dialect;
    if (name === undefined || (name === "raft" && defaultProtocol() === "raft")) return staged;
    if (name === "raft" || all.some((each) => each.name === name)) return { ...staged, dialect: name };
    return { ...staged, open: `${describeUnknownDialect(name)} Correct the roster.` };
  });
}
