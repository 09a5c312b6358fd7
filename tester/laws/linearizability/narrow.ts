/** Narrows a history that isn't linearizable to the operations that show the violation. */
import type { CheckBudget } from "./budget";
import type { Operation } from "./operation";
import type { Part } from "./part";
import { OrderFinder } from "./search";

type UntypedOperation = Operation<unknown, unknown>;
type AnyPart = Part<unknown, unknown, string | number>;

/** A subset of a part's operations that still isn't linearizable. */
export interface Narrowed {
  part: AnyPart;
  /** Maps an operation of the subset back to the original one. */
  originalOf(operation: UntypedOperation): UntypedOperation;
}

/** Parts up to this size are small enough to minimize without narrowing. */
const SHORT_PART_MAX = 1_000;
/** The number of operations in the first window. Each later window is twice as large as the previous one. */
const FIRST_WINDOW_SIZE = 32;
/** The maximum number of earlier writes to keep. They show where a returned value came from. */
const SOURCES_MAX = 100;

/**
 * Searches a long part for a short window that still isn't linearizable, so that minimization doesn't have to consider
 * 100,000 operations. The window starts at a write that overwrites the whole state, and ends at or before the point
 * where the search got stuck.
 *
 * @param search the search that found no valid order
 * @param spent accumulates the steps spent on checking windows
 */
export function narrowToWindow(
  part: AnyPart,
  search: OrderFinder,
  budget: CheckBudget,
  spent: { steps: number },
): Narrowed {
  const whole = { part, originalOf: (operation: UntypedOperation) => operation };
  if (part.hints === undefined || part.operations.length <= SHORT_PART_MAX) return whole;
  // The failed search never looked at operations invoked after this time. `end` becomes the number of completed
  // operations invoked up to then.
  const until = search.horizon;
  let end = part.returned;
  while (end > 0 && part.invokedAt[end - 1] > until) end--;
  let stepsLeft = budget.steps;
  const isViolation = (candidate: HistoryWindow): boolean => {
    const windowSearch = new OrderFinder(part.of(candidate.kept));
    const found = windowSearch.run({ ...budget, steps: stepsLeft });
    stepsLeft -= windowSearch.steps;
    spent.steps += windowSearch.steps;
    return found === "none";
  };
  for (let windowSize = FIRST_WINDOW_SIZE; windowSize < end && stepsLeft > 0; windowSize *= 2) {
    const first = findLastOverwrite(part, end - windowSize);
    if (first === undefined) break;
    const candidate = new HistoryWindow(part, until, first);
    if (isViolation(candidate)) return candidate.withSources();
  }
  return whole;
}

function findLastOverwrite(part: AnyPart, from: number): number | undefined {
  for (let i = from; i >= 0; i--) if (part.forgets(i)) return i;
  return undefined;
}

/**
 * A window of a history, from a write that overwrites the whole state up to a given time. An operation that returned
 * after the window counts as pending. One that returned before the first write is dropped, because it was overwritten.
 * One that overlaps the first write may have come before it, so its result isn't checked.
 */
export class HistoryWindow {
  readonly kept: UntypedOperation[] = [];
  private readonly originals = new Map<UntypedOperation, UntypedOperation>();

  constructor(
    private readonly part: AnyPart,
    until: number,
    private readonly first: number,
  ) {
    const { operations, invokedAt, returnedAt, isAnswer, hints } = part;
    for (const [i, operation] of operations.entries()) {
      if (invokedAt[i] > until || returnedAt[i] < invokedAt[first]) continue;
      const overlapsFirst = i !== first && invokedAt[i] < returnedAt[first];
      // A read that overlaps the first write is dropped. Any other operation with a result to check becomes pending,
      // below.
      if (overlapsFirst && hints!.observes(operation.input, operation.output)) continue;
      const isOpen = returnedAt[i] > until || (overlapsFirst && isAnswer[i] === 1);
      this.keep(operation, isOpen ? { ...operation, output: undefined, returnedAt: undefined } : operation);
    }
  }

  /**
   * Adds the latest writes before the window whose values may appear in the window's results. They are overwritten, so
   * they don't affect the verdict. But without them, a reader would think that a returned value was never written.
   */
  withSources(): Narrowed {
    const { operations, returned, returnedAt, invokedAt, hints } = this.part;
    const results = this.kept.filter(({ input, returnedAt: at }) => at !== undefined && !hints!.isAlwaysRight(input));
    const seen = new Set<string>();
    for (let i = returned - 1; i >= 0 && seen.size < SOURCES_MAX; i--) {
      const { input } = operations[i];
      if (returnedAt[i] > invokedAt[this.first] || !hints!.isAlwaysRight(input)) continue;
      if (!results.some((each) => hints!.mayMatter(input, each.input, each.output))) continue;
      const inputKey = JSON.stringify(input);
      if (!seen.has(inputKey)) this.keep(operations[i], operations[i]);
      seen.add(inputKey);
    }
    return { part: this.part.of(this.kept), originalOf: (copy) => this.originals.get(copy)! };
  }

  private keep(operation: UntypedOperation, copy: UntypedOperation): void {
    this.originals.set(copy, operation);
    this.kept.push(copy);
  }
}
