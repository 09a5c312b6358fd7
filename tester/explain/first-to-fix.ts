/**
 * Chooses the failure that a student reads first. Tests are listed in the order in which students implement the
 * features.
 */
import { bySimplicity, isOwnError } from "../run/order/simplicity";
import { isStuck } from "../run/order/early-stop";
import { LONG_EVENTS } from "../run/limits";
import type { Candidates } from "../run/order/first-failure";
import type { ScenarioResult } from "../run/result";
import { isFailedFollowUp } from "../score/run";
import { sumBy } from "../base/sum";
import { byEaseOfFixing, clarityOf, type FailureTraits } from "./ease-of-fixing";
import { withRunReport, type ExplainedResult } from "./explain";

/** How many events of later runs to search for a simpler failure. Unlike a time limit, a count is deterministic. */
const LOOK_AHEAD_EVENTS = 5_000;
/** How many later results to search for proof of a suspected cause. */
const LOOK_AHEAD = 10;

function traitsOf({ shown, runReport }: ExplainedResult): FailureTraits {
  return {
    isExtraRun: isFailedFollowUp(shown!),
    isOwnError: isOwnError(shown!),
    clarity: clarityOf(runReport?.failure),
  };
}

/**
 * Returns the easiest failure to fix, and the earliest among equals. A test that reaches a `todo` before any fails
 * comes first.
 *
 * @param results the results of one lab part, in order
 * @param isAll whether all results are in. If not, returns undefined while later results are worth waiting for.
 */
export function firstToFix(results: readonly ExplainedResult[], isAll = true): ExplainedResult | undefined {
  const index = results.findIndex(({ verdict }) => verdict === "fail" || verdict === "not-started");
  const first = results[index] as ExplainedResult | undefined;
  if (first?.verdict !== "fail") return first;
  const [best] = results
    .filter(({ verdict }) => verdict === "fail")
    .sort((a, b) => byEaseOfFixing(traitsOf(a), traitsOf(b)));
  return isAll || isGoodEnough(best, results.slice(index + 1)) ? best : undefined;
}

/**
 * An audit is shown only if no test fails by itself. A broken law waits briefly, because an error usually ends many
 * tests.
 */
function isGoodEnough(best: ExplainedResult, later: readonly ExplainedResult[]): boolean {
  if (isFailedFollowUp(best.shown!)) return false;
  if (isOwnError(best.shown!) || isStuck(best) || best.shown!.stats.events > LONG_EVENTS) return true;
  if (isInDoubt(best) && later.length < LOOK_AHEAD) return false;
  return sumBy(later, ({ shown }) => shown?.stats.events ?? 0) >= LOOK_AHEAD_EVENTS;
}

/** Makes the same choice while a suite is still running, and asks for no more runs than it needs. */
export async function firstAmong({ failure, isRepeated, others }: Candidates): Promise<ExplainedResult | undefined> {
  const seen = [withRunReport(failure)];
  // A test without points is optional. It waits for the results of the others.
  if (failure.points === 0) return isRepeated ? seen[0] : undefined;
  const runs = others[Symbol.asyncIterator]();
  while (firstToFix(seen, false) === undefined) {
    const next = await runs.next();
    if (next.done) break;
    seen.push(explainedIfBetter(next.value, firstToFix(seen)!));
  }
  const best = firstToFix(seen)!;
  // Another test's audit may show the cause. If this one failed last time, it was the best of them.
  return isFailedFollowUp(best.shown!) && !hasKnownCause(best) && !isRepeated ? undefined : best;
}

/** A diagnosis takes about as long as a run, so a run that can't replace the best failure gets none. */
function explainedIfBetter(result: ScenarioResult, best: ExplainedResult): ExplainedResult {
  const order = bySimplicity(result.shown!, best.shown!);
  const mayBeBetter = order < 0 || (order === 0 && !hasKnownCause(best));
  return mayBeBetter ? withRunReport(result) : { ...result, runReport: undefined };
}

/** Whether a failure has neither a proof nor a fact, so that a later failure may say more. */
function isInDoubt({ runReport }: ExplainedResult): boolean {
  if (runReport?.failure === undefined) return false;
  const { violation, origin, facts, storm } = runReport.failure;
  return violation.frames.length === 0 && origin?.isCertain !== true && facts.length === 0 && storm === undefined;
}

function hasKnownCause({ runReport }: ExplainedResult): boolean {
  return clarityOf(runReport?.failure) === "cause";
}
