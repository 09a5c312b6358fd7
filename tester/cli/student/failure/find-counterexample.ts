/**
 * Searches for a counterexample, a short list of steps that fails in the same way as a given run, on behalf of `shrink`
 * and `export`. It shows a progress bar, and can explain why none was found.
 */
import { cpuMs } from "../../../base/platform/cpu-clock";
import { line, type Shown } from "../../../base/text/shown";
import type { RunName } from "../../../course/run-name";
import { shortToken } from "../../../report/run-commands";
import { createProgress } from "../../../report/terminal/progress";
import type { Runner } from "../../../run/runner";
import { SearchBudget } from "../../../extra-runs/search/budget";
import {
  shrinkBudget,
  shrinkRun,
  WORK_PER_SECOND,
  type ShrinkResult,
} from "../../../extra-runs/search/shrink/counterexample";

/** After Ctrl-C, the smallest list so far is still confirmed and explained. That may take this long. */
export const FINISH_MS = 60_000;

export interface CounterexampleSearch extends ShrinkResult {
  cpuMs: number;
  isInterrupted: boolean;
}

/**
 * @param run must outlast Ctrl-C, because the smallest list so far must still be confirmed
 * @param seconds the budget, as the CPU time of a typical machine
 */
export async function findCounterexample(
  name: RunName,
  run: Runner["run"],
  seconds: number,
  signal: AbortSignal,
): Promise<CounterexampleSearch> {
  const bar = createProgress(process.stderr, "seconds of the budget");
  const work = shrinkBudget(seconds * WORK_PER_SECOND);
  // The budget is counted in simulated work, so that all machines get the same result. This second one only measures
  // the CPU time.
  const time = SearchBudget.ofCpuTime(Infinity, cpuMs);
  const progress = (): void => bar.update(Math.round(work.spent / WORK_PER_SECOND), seconds);
  const shrunk = await shrinkRun(name, { run, budgets: [work, time], progress, signal }).finally(() => bar.clear());
  return { ...shrunk, cpuMs: time.spent, isInterrupted: signal.aborted };
}

export function whyNoCounterexample({
  original: { outcome },
  whyNone,
  isComplete,
  isInterrupted,
}: CounterexampleSearch): Shown {
  const { verdict } = outcome;
  const token = shortToken(outcome.token);
  if (verdict === "pass") return line`${token} passes with this submission, so there is nothing to shrink.`;
  if (verdict === "not-started")
    return line`${token} reaches code that isn't written yet, so there is nothing to shrink.`;
  if (verdict === "unknown") return line`${token} has no verdict, so there is nothing to shrink.`;
  if (whyNone === "no trace") return line`This run takes too much time or memory to be turned into a counterexample.`;
  if (whyNone === "own demand")
    return line`This run has no counterexample, because it fails a requirement that applies only to its test, such as a limit on speed or size.`;
  if (isInterrupted) return line`The search was interrupted before it found a counterexample.`;
  if (!isComplete) return line`The budget ran out before the search found a counterexample.`;
  return line`The search found no list of steps that fails in the same way as this run.`;
}
