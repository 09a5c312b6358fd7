/** Compares a folder's adjustments with those that its grades have, for a command that only reads the grades. */
import { isDeepStrictEqual } from "node:util";
import type { RememberedOptions } from "../../folder/memory-file";
import { AssignmentCheck, partsIn } from "../../folder/one-assignment";
import { noListener } from "../../listener";
import { rowProblemsOf, type GradesFile } from "../../result";
import { adjustmentsOf, areSameAdjustments } from "./adjustments-file";
import { withAdjustments } from "./apply";
import { buildClassList } from "./class-list";
import { collectAdjustments, problemsWithoutGrade } from "./folder-adjustments";

/**
 * Says why the grades don't reflect the folder's adjustments, and what to do. Returns undefined if they do.
 *
 * @throws UsageError if the table can't be read
 */
export function describeUnapplied(out: string, before: GradesFile, memory: RememberedOptions): string | undefined {
  const { adjustments } = collectAdjustments(
    { out, memory, before, hasLegacyNames: before.hasLegacyNames },
    buildClassList(before),
    new AssignmentCheck(out, { before, memory }, partsIn(before)),
    noListener,
  );
  const now = withAdjustments(before, adjustments);
  const command = `raftlab grade --out ${out}`;
  // Such a row withholds no grade, but it was meant for one.
  const problem = problemsWithoutGrade(adjustments, now.grades).at(0);
  if (problem !== undefined) return `${problem.text} Correct that row, and run: ${command}`;
  if (haveSameAdjustments(before, now)) return undefined;
  return `The adjustments have changed since the last grading. To apply them, run: ${command}`;
}

function haveSameAdjustments(...files: [GradesFile, GradesFile]): boolean {
  const [old, now] = files.map(({ grades }) => adjustmentsOf(grades));
  const [wereWaiting, areWaiting] = files.map(
    ({ grades }) => new Set(grades.filter((grade) => rowProblemsOf(grade).length > 0).map((each) => each.submission)),
  );
  return (
    isDeepStrictEqual(wereWaiting, areWaiting) &&
    [...old.keys(), ...now.keys()].every((name) => areSameAdjustments(old.get(name), now.get(name)))
  );
}
