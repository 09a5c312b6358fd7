/**
 * Spends a few seconds on shrinking a suite's first failure to a counterexample: a short list of steps that fails in
 * the same way.
 */
import { shrinkBudget, shrinkRun, WORK_PER_SECOND } from "./shrink/counterexample";
import { GivenUp } from "../../base/fault";
import { SHRINK_TRACE_MAX, SHRINK_WITHIN_S } from "../../run/limits";
import { isStuck } from "../../run/order/early-stop";
import { SearchBudget } from "./budget";
import type { ScenarioResult, SmallerRun } from "../../run/result";
import type { FailureShrinker } from "../../run/suite/options";
import type { Runner } from "../../run/runner";
import type { SearchPlan } from "./search";
import { parseToken } from "../../course/token";
import type { RunName } from "../../course/run-name";

/** Once the time is up, the smallest list so far gets this share of it to be confirmed. */
const CONFIRMING_SHARE = 0.2;

interface ShrinkListener {
  begins(): void;
  foundSmaller(token: string): void;
}

/**
 * Returns a shrinker that handles only one failure: the one that `isChosen` picks in the first failing lab part. The
 * search ends after {@link SHRINK_WITHIN_S}.
 */
export function firstFailureShrinker(
  isChosen: (failed: ScenarioResult) => boolean,
  listener: ShrinkListener,
): FailureShrinker {
  let isFirst = true;
  return async (failed, pool, cpuMs) => {
    const chosen = isFirst ? failed.find(isChosen) : undefined;
    isFirst = false;
    const { shown, trace } = chosen ?? {};
    // An endless loop needs no explanation, and long traces take too long to shrink.
    if (shown === undefined || isStuck(chosen!) || trace === undefined || trace.length > SHRINK_TRACE_MAX)
      return undefined;
    // The budget must at least cover a rerun of the failure itself.
    if (shown.cpuMs > cpuMs) return undefined;
    listener.begins();
    // The token also names the protocol, which the other runs must use too.
    const smaller = await shrinkInTime(parseToken(shown.token)!, pool, cpuMs);
    if (smaller === undefined) return undefined;
    listener.foundSmaller(smaller.token);
    return { ...chosen!, smaller };
  };
}

/** The caller closes the runner afterward, which cancels any run still in progress. */
async function shrinkInTime(name: RunName, runner: Runner, cpuMs: number): Promise<SmallerRun | undefined> {
  const withinMs = Math.min(SHRINK_WITHIN_S * 1_000, cpuMs);
  let timer: NodeJS.Timeout | undefined;
  const stop = new AbortController();
  const timeUp = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      stop.abort();
      timer = setTimeout(() => reject(new GivenUp()), withinMs * CONFIRMING_SHARE);
    }, withinMs);
  });
  // Race against the timeout, because a queued run may not even have started by then.
  const run: SearchPlan["run"] = (request) => Promise.race([runner.run(request), timeUp]);
  const budgets = [SearchBudget.ofCpuTime(cpuMs), shrinkBudget(WORK_PER_SECOND)];
  try {
    const { counterexample } = await shrinkRun(name, { run, budgets, signal: stop.signal });
    return counterexample && { token: counterexample.reply.outcome.token };
  } catch (error) {
    if (error instanceof GivenUp) return undefined;
    throw error;
  } finally {
    clearTimeout(timer);
  }
}
