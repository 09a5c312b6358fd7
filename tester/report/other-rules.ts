/** Rules that are broken in other tests than the one that is told in full: they may be faults of their own. */
import { line, shown, shownLine, type Shown } from "../base/text/shown";
import type { Account } from "../explain/account";

/** All of them stand below, with their tests. */
const RULES_MAX = 2;

/** A line for each under a heading; none where no other test fails by another rule than `told`. */
export function otherRulesLines(told: Account, others: readonly Account[]): Shown[] {
  const seen = new Set([told.diagnosis?.broken[0]?.words]);
  const lines = others.flatMap(({ diagnosis, failure, run }): Shown[] => {
    const words = diagnosis?.broken[0]?.words;
    if (failure?.origin === undefined || words === undefined || seen.has(words)) return [];
    seen.add(words);
    return [line`  ${failure.origin.isCertain ? "" : "perhaps: "}${shown(words)} (${shownLine(run.token)})`];
  });
  return lines.length === 0 ? [] : [line`Other tests break other rules first:`, ...lines.slice(0, RULES_MAX)];
}
