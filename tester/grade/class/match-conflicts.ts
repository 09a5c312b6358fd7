/** Stops a `--gradebook-match` that would put a grade into the cell of someone who doesn't own it. */
import { indexBy } from "../../base/group-by";
import { UsageError } from "../../base/usage-error";
import type { HandedIn } from "../intake/handed-in";
import type { Grade } from "../result";
import { Confirmed } from "../roster/match/confirmed";
import { fullLabelsOf, isExact } from "../roster/match/match";
import { sameStudent } from "../roster/match/same-student";
import type { Roster } from "../roster/roster";
import { inQuotes } from "../roster/table/sheet";
import { Teams } from "../roster/teams";
import { areAmong } from "../student";
import type { Grading } from "./resolve-options";

/** @throws UsageError if `--match` and `--gradebook-match` name different students of the roster */
export function checkMatchesAgree(submissions: readonly HandedIn[], roster: Roster): void {
  const teams = new Teams(roster, submissions);
  for (const each of submissions.filter(({ confirmed, inGradebook }) => confirmed && inGradebook?.isConfirmed)) {
    const { owners } = teams.ownershipOf(each);
    const matches = each.inGradebook!.students.map((student) => sameStudent(roster.directory, student));
    const named = matches.flatMap((match) => match.owners);
    if (matches.every(isExact) && !named.some((student) => owners.includes(student)))
      throw new UsageError(
        `--match gives ${inQuotes(each.name)} to ${fullLabelsOf(owners)}, but --gradebook-match gives it to ${fullLabelsOf(named)}: name the same student in both.`,
      );
  }
}

/** @throws UsageError if a submission's owners have changed since its `--gradebook-match` was saved */
export function checkSavedMatches(grades: readonly Grade[], { options, typedMatches, earlier }: Grading): void {
  const all = new Confirmed("--gradebook-match", options.gradebookMatch);
  const typed = new Confirmed("--gradebook-match", typedMatches.gradebookMatch);
  const before = indexBy(earlier.before?.grades ?? [], "submission");
  const outdated = grades.filter(({ submission, students }) => {
    const who = all.of(submission);
    const old = before.get(submission)?.students;
    if (!who || typed.of(submission) || old === undefined || students === undefined) return false;
    // A match that names one member also covers a new teammate.
    return !areAmong(old, students) || (who.includes("+") && !areAmong(students, old));
  });
  if (outdated.length === 0) return;
  const owners = outdated.map(
    ({ submission, students }) => `${inQuotes(submission)} now belongs to ${fullLabelsOf(students!)}`,
  );
  throw new UsageError(
    `${owners.join(", and ")}, so the saved --gradebook-match is out of date: repeat this command with a new one for each such submission.`,
  );
}
