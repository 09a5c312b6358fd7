/**
 * Reads the instructor's adjustments (manual changes to points) before anything is tested, so that an unusable table
 * costs no time.
 */
import type { Grading } from "../class/resolve-options";
import { withCurrentMatches } from "../folder/saved-options";
import { collectNotices, type Noticed } from "../notices";
import type { Adjustments } from "../students/adjustments/adjustments-file";
import { collectAdjustments } from "../students/adjustments/folder-adjustments";
import type { ClassPlan } from "./plan";

/** A grading with its adjustments. Its `memory` has only the matches and inherited adjustments that fit this class. */
export interface AdjustedGrading extends Grading {
  adjustments: Adjustments;
}

/** @throws UsageError */
export function readAdjustments({ ledger, list }: ClassPlan, grading: Grading): Noticed<AdjustedGrading> {
  const { options, newMatches, students, past, check } = grading;
  const memory = withCurrentMatches(grading.memory, newMatches, ledger.submissions);
  const folder = { out: options.out, memory, students, before: past.before, hasLegacyNames: ledger.hasLegacyNames };
  return collectNotices("tables", (listener) => ({ ...grading, ...collectAdjustments(folder, list, check, listener) }));
}
