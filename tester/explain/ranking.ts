import type { Violation } from "../laws/violation";
import { DEMANDS } from "../laws/demands";
import type { Finding } from "./finding";
import type { Past } from "./causal-past";

/** The maximum number of rules in a diagnosis. */
const BROKEN_MAX = 6;

/** Whether the violation is a liveness failure (expected progress didn't happen) rather than a safety failure. */
export function isAboutProgress({ law }: Pick<Violation, "law">): boolean {
  return law in DEMANDS && law !== "own" && !law.startsWith("no-");
}

/**
 * Sorts findings with the most likely cause first. One mistake leads to others, so the earliest certain finding wins. Certain
 * findings outside the violation's causal past come next. Hints come last, in their given order, which is strongest first.
 */
export function ranked<F extends Finding>(found: readonly F[], past: Past): F[] {
  const rank = ({ isHint, servers, n }: Finding): number => {
    if (isHint === true) return 2;
    return servers.length === 0 || past.has(servers[0], n) ? 0 : 1;
  };
  const ordered = [...found].sort((a, b) => rank(a) - rank(b) || (rank(a) === 2 ? 0 : a.n - b.n));
  const rules = new Set<string>();
  return ordered.filter(({ rule }) => !rules.has(rule) && rules.add(rule)).slice(0, BROKEN_MAX);
}
