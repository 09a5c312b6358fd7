import type { CheckBudget } from "./budget";
import type { Part } from "./part";
import { OrderFinder } from "./search";

/**
 * Returns the indices of a minimal set of a part's operations (those on one key) that still isn't linearizable.
 * Observers, which are read-only operations, can always be removed. A write is removed only if the model's
 * `SearchHints` show that no remaining result depends on it. Otherwise, removing it could itself create a violation,
 * one that the whole history doesn't have. Without `SearchHints`, nothing is removed.
 *
 * @param part a part that isn't linearizable
 * @param budget the limit for all searches together. If it runs out, the set may not be minimal.
 * @param spent accumulates the steps of these searches
 */
export function minimizeViolation(
  part: Part<unknown, unknown, string | number>,
  budget: CheckBudget,
  spent = { steps: 0 },
): number[] {
  const { hints, operations } = part;
  const all = [...operations.keys()];
  if (hints === undefined) return all;
  const isIncluded = new Uint8Array(operations.length).fill(1);
  let stepsLeft = budget.steps;

  const observes = (i: number): boolean => hints.observes(operations[i].input, operations[i].output);
  const isStillViolation = (): boolean => {
    const search = new OrderFinder(part.of(operations.filter((_, i) => isIncluded[i] === 1)));
    const found = search.run({ ...budget, steps: stepsLeft });
    stepsLeft -= search.steps;
    return found === "none";
  };
  /** Removes as many of these operations as possible: all at once, or else each half recursively. */
  const tryRemoving = (candidates: readonly number[]): void => {
    if (candidates.length === 0 || stepsLeft <= 0) return;
    for (const i of candidates) isIncluded[i] = 0;
    if (isStillViolation()) return;
    for (const i of candidates) isIncluded[i] = 1;
    if (candidates.length === 1) return;
    const half = candidates.length >> 1;
    tryRemoving(candidates.slice(half));
    tryRemoving(candidates.slice(0, half));
  };

  // One pass is enough, because removing writes later never makes a needed observer unnecessary.
  tryRemoving(all.filter(observes));
  // Repeat, because removing one write may make another removable.
  for (let previousCount = -1, remaining = all; remaining.length !== previousCount;) {
    previousCount = remaining.length;
    const results = remaining.filter((i) => !hints.isAlwaysRight(operations[i].input));
    const matters = (write: number): boolean =>
      results.some((i) => {
        stepsLeft--;
        const { input, output } = operations[i];
        return i !== write && hints.mayMatter(operations[write].input, input, output);
      });
    tryRemoving(remaining.filter((i) => !observes(i) && !matters(i)));
    remaining = all.filter((i) => isIncluded[i] === 1);
  }
  spent.steps += budget.steps - stepsLeft;
  return all.filter((i) => isIncluded[i] === 1);
}
