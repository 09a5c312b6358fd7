/**
 * Chooses the failure that a student reads first: the easiest one of her earliest unfinished step.
 *
 * In this file, a step is a lab step, one of the stages in which a lab part is meant to be written
 * (course/order-of-work.ts). An extra run is one that the tester adds after a test's own run has passed, with new
 * faults.
 */
import { bySimplicity, isOwnError } from "../run/order/simplicity";
import { isStuck } from "../run/order/early-stop";
import { LONG_EVENTS } from "../run/limits";
import type { FailuresToChooseFrom } from "../run/order/first-failure";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult } from "../run/result";
import { isFailedFollowUp, isFailure } from "../score/run";
import { sumBy } from "../base/sum";
import { byEaseOfFixing, clarityOf, type FailureTraits } from "./ease-of-fixing";
import { withRunReport, type ExplainedResult } from "./explain";
import { AFTER_STEPS, labStepOfTest, labStepsOf } from "../course/order-of-work";
import { labStepOfRun } from "../run/order/step-of-run";

/** How many events of later runs to search for a simpler failure. Unlike a time limit, a count is deterministic. */
const LOOK_AHEAD_EVENTS = 5_000;
/** How many later results to search for proof of a suspected cause. */
const LOOK_AHEAD_RESULTS = 10;

/** Returns the run that represents a finished test. */
function runOf({ shown, scenario }: ScenarioResult): RunOutcome {
  if (shown === undefined) throw new Error(scenario);
  return shown;
}

function isExtraRun(result: ScenarioResult): boolean {
  return isFailedFollowUp(runOf(result));
}

function traitsOf(result: ExplainedResult): FailureTraits {
  return {
    isExtraRun: isExtraRun(result),
    isOwnError: isOwnError(runOf(result)),
    clarity: clarityOf(result.runReport?.failure),
  };
}

/** Returns the position of the lab step that a result belongs to. */
function stepOf({ shown: run }: ScenarioResult): number {
  return run === undefined ? AFTER_STEPS : labStepOfRun(run);
}

/** Returns the tests of the earliest step. Ignores failed extra runs, unless there is no other failure. */
function selectEarliestStep(unfinished: readonly ExplainedResult[]): ExplainedResult[] {
  const ownRunFailures = unfinished.filter((each) => !isExtraRun(each));
  const step = Math.min(...ownRunFailures.map(stepOf));
  return ownRunFailures.length === 0 ? [...unfinished] : ownRunFailures.filter((each) => stepOf(each) === step);
}

/**
 * Returns the easiest failure of the earliest unfinished step. Among equally easy failures, it returns the first. If
 * the step's first unfinished test hit a `todo`, it returns that test instead.
 *
 * @param results the results of one lab part, in the order of work
 * @param isComplete whether all results are in. If not, returns undefined while later results are worth waiting for.
 */
export function firstToFix(results: readonly ExplainedResult[], isComplete = true): ExplainedResult | undefined {
  const earliest = selectEarliestStep(results.filter(isFailure));
  const first = earliest.at(0);
  if (first === undefined) return undefined;
  const failures = earliest.filter(({ verdict }) => verdict === "fail");
  const [best] = first.verdict === "fail" ? failures.sort((a, b) => byEaseOfFixing(traitsOf(a), traitsOf(b))) : [first];
  return isComplete || endsLookAhead(best, results.slice(results.findIndex(isFailure) + 1)) ? best : undefined;
}

/** Whether a result's test is the last one of this step, or belongs to a later one. */
function endsStep({ lab, scenario: name }: ScenarioResult, step: number): boolean {
  return labStepOfTest({ lab, name }) > step || labStepsOf(lab).at(step)?.tests.at(-1) === name;
}

/**
 * Whether to report `best` without waiting for more results. `later` holds the results that came after the first
 * failure.
 *
 * After a broken law, it waits briefly for an error such as an uncaught exception, which is easier to fix. The wait can
 * be brief because such an error usually ends many tests.
 */
function endsLookAhead(best: ExplainedResult, later: readonly ExplainedResult[]): boolean {
  // A failed extra run is never enough, because a later test may fail in its own run.
  if (isExtraRun(best)) return false;
  // The test hit a `todo`, or all tests of its step have run, so no later result can be chosen.
  if (best.verdict === "not-started" || [best, ...later].some((each) => endsStep(each, stepOf(best)))) return true;
  // An error is already the easiest kind of failure. After a runaway program or a long run, more runs would be slow.
  if (isOwnError(runOf(best)) || isStuck(best) || isLong(best)) return true;
  if (lacksEvidence(best) && later.length < LOOK_AHEAD_RESULTS) return false;
  return sumBy(later, ({ shown: run }) => run?.stats.events ?? 0) >= LOOK_AHEAD_EVENTS;
}

/**
 * Makes the choice of `firstToFix` while a suite is still running. `failure` is the suite's first failure, and
 * `isRepeated` says that it was run early because it also failed last time. It runs the `others` one by one, until the
 * look-ahead has ended and no earlier step can have been missed. Returns undefined to leave the choice to the suite.
 */
export async function chooseFirstToFix({
  failure,
  isRepeated,
  others,
}: FailuresToChooseFrom): Promise<ExplainedResult | undefined> {
  const results = [explainIfShort(failure)];
  // A test without points is optional. It waits for the results of the others.
  if (failure.points === 0) return isRepeated ? results[0] : undefined;
  let [best] = results;
  const runs = others[Symbol.asyncIterator]();
  // `results` always has a failure, so here `firstToFix` returns nothing only while it looks ahead.
  while (!firstToFix(results, false) || (isRepeated && mayMissEarlierStep(best, results))) {
    const next = await runs.next();
    if (next.done) break;
    results.push(explainIfBetter(next.value, best));
    best = firstToFix(results) ?? results[0];
  }
  // Another test's extra run may show the cause that this one doesn't. But a repeated run was already the best choice.
  const leavesChoiceToSuite = isExtraRun(best) && !hasKnownCause(best) && !isLong(best) && !isRepeated;
  return leavesChoiceToSuite ? undefined : best;
}

function isLong(result: ScenarioResult): boolean {
  return runOf(result).stats.events > LONG_EVENTS;
}

/** A long run takes seconds to diagnose, so it gets a diagnosis only once it has been chosen and inspected. */
function explainIfShort(result: ScenarioResult): ExplainedResult {
  return isLong(result) ? { ...result, runReport: undefined } : withRunReport(result);
}

/** A run that failed last time is played out of order, but the student's edit may have broken an earlier step. */
function mayMissEarlierStep(best: ExplainedResult, results: readonly ExplainedResult[]): boolean {
  if (labStepsOf(best.lab).length === 0 || stepOf(best) === 0) return false;
  return results.slice(1).every(({ lab, scenario: name }) => labStepOfTest({ lab, name }) < stepOf(best));
}

/** A diagnosis takes about as long as a run, so a run that can't replace the best failure gets none. */
function explainIfBetter(result: ScenarioResult, best: ExplainedResult): ExplainedResult {
  const order = bySimplicity(runOf(result), runOf(best));
  const mayBeBetter = order < 0 || (order === 0 && !hasKnownCause(best));
  return mayBeBetter ? explainIfShort(result) : { ...result, runReport: undefined };
}

/** Whether a failure has neither a proof nor a fact, so that a later failure may say more. */
function lacksEvidence({ runReport }: ExplainedResult): boolean {
  if (runReport?.failure === undefined) return false;
  const { violation, origin, facts, storm } = runReport.failure;
  return violation.frames.length === 0 && origin?.isCertain !== true && facts.length === 0 && storm === undefined;
}

function hasKnownCause({ runReport }: ExplainedResult): boolean {
  return clarityOf(runReport?.failure) === "cause";
}
