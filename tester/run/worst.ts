/** Chooses which run to report when several of a seed's extra runs (audits and walks) didn't pass. */
import { breaksOnlyUnchecked } from "../score/run";
import type { RunOutcome } from "./outcome";

/**
 * Prefers a run without a verdict, which leaves the score open, then one that breaks a law that its course checks, then
 * one that breaks safety, and then the first. A failure breaks safety if any of the runs does.
 */
export function worstOf<T extends { outcome: RunOutcome }>(failed: readonly T[]): T | undefined {
  const unknown = failed.find(({ outcome }) => outcome.verdict === "unknown");
  if (unknown !== undefined) return unknown;
  const isUnsafe = ({ outcome }: T): boolean => outcome.breaksSafety === true;
  const checked = failed.filter(({ outcome }) => !breaksOnlyUnchecked(outcome));
  const worst = checked.find(isUnsafe) ?? checked.at(0) ?? failed.at(0);
  return worst && failed.some(isUnsafe) ? { ...worst, outcome: { ...worst.outcome, breaksSafety: true } } : worst;
}
