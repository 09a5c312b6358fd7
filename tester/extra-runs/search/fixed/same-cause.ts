/**
 * Decides whether a run with the new code shows the bug that the old code had. Different bugs often break the same law.
 */
import type { RunReport } from "../../../explain/run-report";
import { errorKey } from "../../../laws/submission-errors";

/** `same`: both runs have the same error, or provably break the same rule. `unknown`: they only break the same law. */
export type Likeness = "same" | "unknown" | "different";

export function compareCauses(old: RunReport, now: RunReport): Likeness {
  const a = old.run.violation;
  const b = now.run.violation;
  if (a === undefined || b === undefined || now.run.verdict !== "fail" || a.law !== b.law) return "different";
  if (a.frames.length > 0) return errorKey(a) === errorKey(b) ? "same" : "different";
  const [rule] = provenRules(old);
  // A run without a trace has no diagnosis, so it may well break the rule.
  if (rule === undefined || now.diagnosis === undefined) return "unknown";
  if (provenRules(now).includes(rule)) return "same";
  // The old mistake is still there, although this run doesn't link it to its failure.
  return now.diagnosis.otherMistake?.rule === rule ? "unknown" : "different";
}

function provenRules({ diagnosis }: RunReport): string[] {
  return (diagnosis?.broken ?? []).flatMap(({ rule, isHint }) => (isHint ? [] : [rule]));
}
