/** Runs the steps of a long measurement in parallel, with a progress bar. */
import { setTimeout as sleep } from "node:timers/promises";
import pLimit from "p-limit";
import { createProgress } from "../../tester/report/terminal/progress";

/** Ctrl-C also kills the compiler's process, so a step may fail just before this process handles the signal. */
const SIGNAL_DELAY_MS = 50;

export interface CampaignOptions<Item> {
  /** The number of steps that run at once; 1 by default. */
  jobs?: number;
  signal?: AbortSignal;
  /** Whether to end the campaign instead of starting this item. */
  stopsAt?(item: Item): boolean;
  /** The progress bar for a terminal. Without `done`, it counts the finished steps. */
  bar?: { unit: string; total: number; done?(): number };
}

/**
 * Returns the results of the steps, in order. It takes the next item only when a job is free, so a
 * generator can choose it from the results so far. To be resumable, `step` keeps its result in a journal.
 *
 * After an interrupt or an error, no step starts, and the signal of the running ones aborts. The results
 * are then incomplete.
 *
 * @throws the first error of a step, once the others have ended, unless there was an interrupt
 */
export async function runCampaign<Item, Result>(
  items: Iterable<Item>,
  step: (item: Item, signal: AbortSignal) => Promise<Result>,
  { jobs = 1, signal, stopsAt, bar }: CampaignOptions<Item>,
): Promise<Result[]> {
  const limit = pLimit(jobs);
  const failure = new AbortController();
  const stop = AbortSignal.any(signal === undefined ? [failure.signal] : [signal, failure.signal]);
  const progress = createProgress(process.stderr, bar?.unit);
  const results: Result[] = [];
  let finished = 0;

  async function runStep(item: Item, index: number): Promise<void> {
    try {
      results[index] = await step(item, stop);
      finished++;
      if (bar !== undefined) progress.update(bar.done?.() ?? finished, bar.total);
    } catch (error) {
      failure.abort(error);
    }
  }

  if (bar !== undefined) progress.update(0, bar.total);
  const started: Promise<void>[] = [];
  for (const item of items) {
    if (stop.aborted || stopsAt?.(item)) break;
    started.push(limit(runStep, item, started.length));
    // Wait until a job is free.
    await limit(() => undefined);
  }
  await Promise.all(started);
  progress.clear();
  if (failure.signal.aborted) await sleep(SIGNAL_DELAY_MS);
  if (!signal?.aborted) failure.signal.throwIfAborted();
  return results;
}
