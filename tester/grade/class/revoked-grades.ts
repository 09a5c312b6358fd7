/** Finds the published grades that a student may have lost, because a new export still has them in her cell. */
import { pairGrades } from "../comparison";
import { areSame } from "../folder/adjustments-file";
import type { EarlierGrading } from "../folder/graded-folder";
import type { GradebookOptions } from "../formats/gradebook";
import type { Choices } from "../options";
import { hasTotal, type Grade } from "../result";
import { Confirmed } from "../roster/match/confirmed";
import { areAmong } from "../student";

/**
 * Returns the grades that have other owners now, or that came from a removed adjustment. A submission that is merely
 * missing, unmatched or waiting for a regrade keeps its published grade.
 */
export function revokedGrades(
  { before, memory }: EarlierGrading,
  grades: readonly Grade[],
  { held = [], ...now }: Choices & Pick<GradebookOptions, "held">,
): GradebookOptions["revoked"] {
  if (before === undefined || memory === undefined) return undefined;
  const { match = [], gradebookMatch = [] } = memory.choices;
  const rematched = new Confirmed("--match", [
    ...(now.match ?? []).filter((text) => !match.includes(text)),
    ...(now.gradebookMatch ?? []).filter((text) => !gradebookMatch.includes(text)),
  ]);
  const revoked = pairGrades(before.grades, grades).flatMap(({ was, is }) =>
    was && (rematched.of(was.submission) !== undefined || isRevoked(was, is)) ? was : [],
  );
  return { grades: revoked, held: new Confirmed("--match", match).addedTo(held), gradebookMatch };
}

function isRevoked(was: Grade, is: Grade | undefined): boolean {
  if (is === undefined) return was.isAbsent === true;
  if (was.students && is.students && !areAmong(was.students, is.students)) return true;
  return !hasTotal(is) && !areSame(was.adjustments, is.adjustments);
}
