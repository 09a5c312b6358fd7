import type { CheckBudget } from "./budget";
import type { Part } from "./part";
import { OrderFinder } from "./search";

/**
 * Returns a minimal set of a part's operations that still isn't linearizable. Observers can always be removed. A write
 * is removed only if the model's `SearchHints` show that no remaining result depends on it. Otherwise, removing it
 * could itself create a violation, one that the whole history doesn't have. Without `SearchHints`, nothing is removed.
 *
 * @param part a part that isn't linearizable
 * @param budget the limit for all searches together. If it runs out, the set may not be minimal.
 * @param spent accumulates the steps of these searches
 */
export function smallestOf(
  part: Part<unknown, unknown, string | number>,
  budget: CheckBudget,
  spent = { steps: 0 },
): number[] {
  const { hints, operations } = part;
  const all = [...operations.keys()];
  if (hints === undefined) return all;
  const isIn = new Uint8Array(operations.length).fill(1);
  let stepsLeft = budget.steps;

  const observes = (i: number): boolean => hints.observes(operations[i].input, operations[i].output);
  const isStillWrong = (): boolean => {
    const search = new OrderFinder(part.of(operations.filter((_, i) => isIn[i] === 1)));
    const found = search.run({ ...budget, steps: stepsLeft });
    stepsLeft -= search.steps;
    return found === "none";
  };
  /** Removes as many of these operations as possible: all at once, or else each half recursively. */
  const takeAway = (some: readonly number[]): void => {
    if (some.length === 0 || stepsLeft <= 0) return;
    for (const i of some) isIn[i] = 0;
    if (isStillWrong()) return;
    for (const i of some) isIn[i] = 1;
    if (some.length === 1) return;
    const half = some.length >> 1;
    takeAway(some.slice(half));
    takeAway(some.slice(0, half));
  };

  // One pass is enough, because removing writes later never makes a needed observer unnecessary.
  takeAway(all.filter(observes));
  // Repeat, because removing one write may make another removable.
  for (let before = -1, left = all; left.length !== before;) {
    before = left.length;
    const answers = left.filter((i) => !hints.isAlwaysRight(operations[i].input));
    const matters = (write: number): boolean =>
      answers.some((i) => {
        stepsLeft--;
        const { input, output } = operations[i];
        return i !== write && hints.mayMatter(operations[write].input, input, output);
      });
    takeAway(left.filter((i) => !observes(i) && !matters(i)));
    left = all.filter((i) => isIn[i] === 1);
  }
  spent.steps += budget.steps - stepsLeft;
  return all.filter((i) => isIn[i] === 1);
}
