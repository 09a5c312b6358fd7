/**
 * Explains a failure with two other runs: the most similar one that passes, and a smaller one that fails the same way.
 */
import { contrastTo } from "./contrast/nearest-pass";
import { shrinkBudget, shrinkRun, WORK_A_SECOND } from "./shrink/counterexample";
import { GivenUp } from "../base/fault";
import { COMPARE_TRACE_MAX, CONTRAST_SHARE, SHRINK_WITHIN_S } from "../run/limits";
import { isStuck } from "../run/order/early-stop";
import { SearchBudget } from "../run/search/budget";
import type { Compared } from "../run/result";
import type { Comparer } from "../run/suite/options";
import type { Runner } from "../run/runner";
import type { SearchPlan } from "../run/search/search";
import { parseToken } from "../course/token";
import type { RunName } from "../course/run-name";
import { withRunReport, type ExplainedResult } from "../explain/explain";
import type { ShrinkPlan } from "./shrink/trials";

/** Once the time is up, the smallest list so far gets this share of it to be confirmed. */
const CONFIRMING_SHARE = 0.2;

interface CompareListener {
  begins(): void;
  foundSmaller(token: string): void;
}

/**
 * Returns a comparer that handles only one failure: the one that `choose` picks in the first failing lab part. The
 * searches end after {@link SHRINK_WITHIN_S}.
 */
export function firstFailureComparer(
  choose: (failed: readonly ExplainedResult[]) => ExplainedResult | undefined,
  listener: CompareListener,
): Comparer {
  let isFirst = true;
  return async (failed, pool, cpuMs) => {
    const chosen = isFirst ? choose(failed.map(withRunReport)) : undefined;
    isFirst = false;
    const { shown, trace } = chosen ?? {};
    // An endless loop needs no explanation, and long traces take too long to compare.
    if (shown === undefined || isStuck(chosen!) || trace === undefined || trace.length > COMPARE_TRACE_MAX)
      return undefined;
    // The budget must at least cover a rerun of the failure itself.
    if (shown.cpuMs > cpuMs) return undefined;
    listener.begins();
    // The token also names the protocol, which the other runs must use too.
    const compared = await compare(parseToken(shown.token)!, pool, cpuMs);
    if (compared.smaller !== undefined) listener.foundSmaller(compared.smaller.token);
    return { ...failed.find((each) => each.shown === shown)!, ...compared };
  };
}

/** Runs both searches. The caller closes the runner afterward, which cancels any runs still in progress. */
async function compare(name: RunName, runner: Runner, cpuMs: number): Promise<Compared> {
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
  const whole = SearchBudget.ofCpuTime(cpuMs);
  const shares = [SearchBudget.ofWallTime(withinMs * CONTRAST_SHARE), SearchBudget.ofCpuTime(cpuMs * CONTRAST_SHARE)];
  try {
    const contrast = await contrastTo(name, { run, budgets: [whole, ...shares] });
    return {
      contrast,
      smaller: await counterexampleOf(name, {
        run,
        budgets: [whole, shrinkBudget(WORK_A_SECOND)],
        signal: stop.signal,
      }),
    };
  } finally {
    clearTimeout(timer);
  }
}

async function counterexampleOf(name: RunName, plan: ShrinkPlan): Promise<Compared["smaller"]> {
  try {
    const { counterexample } = await shrinkRun(name, plan);
    return counterexample && { token: counterexample.reply.outcome.token };
  } catch (error) {
    if (error instanceof GivenUp) return undefined;
    throw error;
  }
}
