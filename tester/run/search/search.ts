/** The one loop that searches. A strategy chooses the runs, and the loop makes them while its budgets last. */
import { GivenUp, KitFault } from "../../base/fault";
import type { RunReply, RunRequest } from "../child/child-messages";
import type { Budget } from "./budget";

/**
 * Yields a batch of runs, and gets their replies in the same order. So neither the number of jobs nor the order in which runs end
 * changes what it does next. A reply is undefined if the run was canceled or its fault excused. The search may stop at any `yield`,
 * so a strategy keeps its findings where its caller can read them.
 */
export type Strategy<Result = void, Request = RunRequest, Reply = RunReply> = Generator<
  readonly Request[],
  Result,
  readonly (Reply | undefined)[]
>;

export interface SearchPlan<Request = RunRequest, Reply = RunReply> {
  /** Makes one run. If it throws {@link GivenUp}, the search stops after this batch. */
  run(request: Request): Promise<Reply>;
  /** No batch begins when one of them is spent. */
  budgets?: readonly Budget<Reply>[];
  /** Whether the search goes on after this fault. An edited story may make no sense without what it lacks. */
  excuses?(fault: KitFault): boolean;
  /** Saves what a later search needs to continue. It is called when the strategy has seen a batch's replies. */
  checkpoint?(): void;
  progress?(runs: number): void;
}

/** Returns the number of runs that were begun, and whether the strategy came to its end. */
export async function search<Request, Reply>(
  strategy: Strategy<void, Request, Reply>,
  { run, budgets = [], excuses, checkpoint, progress }: SearchPlan<Request, Reply>,
): Promise<{ runs: number; isComplete: boolean }> {
  let runs = 0;
  let isGivenUp = false;
  const noReply = (error: unknown): undefined => {
    if (error instanceof GivenUp) isGivenUp = true;
    else if (!(error instanceof KitFault && excuses?.(error))) throw error;
  };
  let batch = strategy.next();
  while (!batch.done && !isGivenUp && !budgets.some((budget) => budget.isSpent)) {
    const pending = batch.value.map((request) => run(request).catch(noReply));
    // After one run has thrown, nobody waits for the others.
    void Promise.allSettled(pending);
    const replies: (Reply | undefined)[] = [];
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

/** Splits runs into batches of a fixed size. */
export function* batchesOf<Request>(requests: readonly Request[], size: number): Generator<Request[]> {
  for (let i = 0; i < requests.length; i += size) yield requests.slice(i, i + size);
}
