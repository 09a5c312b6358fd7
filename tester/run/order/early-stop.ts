/** Decides when a suite stops early and skips the remaining tests. */
import { budgets } from "../../laws/budgets";
import { ENDLESS_EVENT } from "../../laws/endless-event";
import type { ScenarioResult } from "../result";

/**
 * The laws that a runaway program violates: it loops forever, or uses far more timers and messages than any program
 * needs.
 */
const OUT_OF_CONTROL: readonly (string | undefined)[] = [ENDLESS_EVENT, budgets.name];

export function isOutOfControl({ violation }: { violation?: { law: string } | undefined }): boolean {
  return OUT_OF_CONTROL.includes(violation?.law);
}

/** Whether the test hit a runaway program. If so, the other tests would probably be slow and fail too. */
export function isStuck({ shown }: Pick<ScenarioResult, "shown">): boolean {
  return shown !== undefined && (shown.storm !== undefined || isOutOfControl(shown));
}

/**
 * Returns a suite's `endsAfter`: `--first` stops at any failure, and the default stops at a runaway. `--all` never
 * stops, nor does the grade tier, which measures the points.
 */
export function chooseStopCondition(options: {
  first?: boolean | undefined;
  all?: boolean | undefined;
  seeds?: string | undefined;
}): ((result: ScenarioResult) => boolean) | undefined {
  if (options.first) return ({ verdict }) => verdict !== "pass";
  return options.all || options.seeds === "grade" ? undefined : isStuck;
}
