/**
 * The loop shared by all searches. A strategy chooses the runs, and the loop executes them until a budget is spent.
 *
 * A strategy is a generator function, because an object with `next` and `learn` would turn nested loops into a state
 * machine.
 */
import { GivenUp } from "../../base/fault";
import type { RunReply, RunRequest } from "../../run/child/child-messages";
import type { SearchBudget } from "./budget";

/**
 * Yields a batch of runs, and receives their replies in the same order, so its choices don't depend on the number of
 * jobs or on the order in which runs finish. A reply is undefined if the run was canceled. The
 * search may stop at any `yield`, so a strategy must store its findings where the caller can read them.
 */
export type Strategy<Result = void> = Generator<readonly RunRequest[], Result, readonly (RunReply | undefined)[]>;

export interface SearchPlan {
  /** Executes one run. If it throws {@link GivenUp}, the search stops after this batch. */
  run(request: RunRequest): Promise<RunReply>;
  /** No new batch starts once any of these is spent. */
  budgets?: readonly SearchBudget[];
  /** Saves the state needed to resume later. Called after the strategy has received a batch's replies. */
  checkpoint?(): void;
  progress?(runs: number): void;
}

/** Runs the search. Returns the number of runs started, and whether the strategy finished. */
export async function search(
  strategy: Strategy,
  { run, budgets = [], checkpoint, progress }: SearchPlan,
): Promise<{ runs: number; isComplete: boolean }> {
  let runs = 0;
  let isGivenUp = false;
  const noReply = (error: unknown): undefined => {
    if (!(error instanceof GivenUp)) throw error;
    isGivenUp = true;
  };
  let batch = strategy.next();
  while (!batch.done && !isGivenUp && !budgets.some((budget) => budget.isSpent)) {
    const pending = batch.value.map((request) => run(request).catch(noReply));
    // If one run throws, the others are never awaited, so avoid unhandled rejections.
    void Promise.allSettled(pending);
    const replies: (RunReply | undefined)[] = [];
    for (const each of pending) {
      const reply = await each;
      replies.push(reply);
      runs++;
      if (reply === undefined) continue;
      for (const budget of budgets) budget.pay(reply);
      progress?.(runs);
    }
    batch = strategy.next(replies);
    checkpoint?.();
  }
  return { runs, isComplete: batch.done === true && !isGivenUp };
}

export function* splitIntoBatches<Request>(requests: readonly Request[], size: number): Generator<Request[]> {
  for (let i = 0; i < requests.length; i += size) yield requests.slice(i, i + size);
}
