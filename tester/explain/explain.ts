/**
 * Builds the report on a run, including the diagnosis of why it failed. This is the commands' only entry point to the
 * diagnosis: they explain a result here, and then pass it to report/ for printing.
 */
import { getOrInsert } from "../base/get-or-insert";
import type { TraceEvent } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import type { Violation } from "../laws/violation";
import { LONG_EVENTS } from "../run/limits";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult, SuiteResult } from "../run/result";
import { type Explanation, NO_EXPLANATION } from "./diagnosis";
import { traceOf } from "./parsed-trace";
import { RULES_ABOUT_MEMORY } from "./raft/memory";
import { adviceFor } from "./read-again";
import type { RunReport } from "./run-report";
import { explainRun } from "./service/explain-service";
import { hasCauseBesidesStalls } from "./stalled-run";
import { runReportOf } from "./wording/failure";
import { explainOwnError, reportWithoutTrace, withScope, withTraceNotes } from "./wording/trace-notes";

/**
 * What a result has recorded of its run. `trace` is the whole trace as JSONL. If that was too long to keep,
 * `traceExceeds` is set, and a stuck run has its `beginning` instead. `states` holds the servers' fields, if a replay
 * recorded them.
 */
type Traces = Pick<ScenarioResult, "trace" | "traceExceeds" | "beginning" | "states">;
type TracedRun = Traces & { shown: RunOutcome };

/** A test's result, plus the report on the run chosen for display. There is none if no run finished. */
export type ExplainedResult = ScenarioResult & { runReport: RunReport | undefined };

export interface ExplainedSuite extends SuiteResult {
  scenarios: ExplainedResult[];
}

/**
 * Caches of the reports. A run is diagnosed once from its trace, and once more if a replay adds its servers' fields.
 */
const reportsFromTraces = new WeakMap<RunOutcome, RunReport>();
const reportsFromReplays = new WeakMap<RunOutcome, RunReport>();

/** Returns the report on a run. It has a diagnosis if the run failed and left a trace. */
export function explain(traced: TracedRun): RunReport {
  const reports = traced.states === undefined ? reportsFromTraces : reportsFromReplays;
  return getOrInsert(reports, traced.shown, () => buildReport(traced));
}

export function withRunReport<Result extends Traces & Pick<ScenarioResult, "shown">>(
  result: Result,
): Result & Pick<ExplainedResult, "runReport"> {
  return { ...result, runReport: result.shown && explain({ ...result, shown: result.shown }) };
}

/** Like `withRunReport`. But a long run takes seconds to diagnose, so it gets no diagnosis before its replay. */
export function explainAtOnce(result: ScenarioResult): ExplainedResult {
  const run = result.shown;
  if (!result.canInspect || run === undefined || run.stats.events <= LONG_EVENTS) return withRunReport(result);
  return { ...result, runReport: runReportOf(run) };
}

/** Whether a report's first mistake is only a guess, or rests on something that a replay can contradict. */
export function mayBeOverruled({ failure, diagnosis }: RunReport): boolean {
  return failure?.origin?.isCertain !== true || RULES_ABOUT_MEMORY.has(diagnosis!.broken[0].rule);
}

export function withRunReports(suite: SuiteResult): ExplainedSuite {
  return { ...suite, scenarios: suite.scenarios.map(withRunReport) };
}

function buildReport({ shown: run, trace, traceExceeds, beginning, states }: TracedRun): RunReport {
  const { violation, verdict } = run;
  if (violation === undefined || verdict !== "fail") return runReportOf(run);
  if (traceExceeds === undefined) {
    return trace === undefined ? runReportOf(run) : reportOnEvents(run, traceOf(run, trace).events, violation, states);
  }
  if (beginning === undefined) return reportWithoutTrace(run, traceExceeds);
  // The beginning of a long trace doesn't reach the violation, so diagnose it as if the run had failed at its end.
  const { events } = Trace.parse(beginning);
  const { n, atUs } = events[events.length - 1];
  return withScope(reportOnEvents(run, events, { ...violation, n, atUs }, states), atUs);
}

/**
 * Diagnoses a failure and builds its report. `run.stalls` is set if the run fails only because the tester delayed
 * single threads. The report blames those delays, unless the diagnosis shows another cause.
 */
function reportOnEvents(
  run: RunOutcome,
  events: readonly TraceEvent[],
  violation: Violation,
  states: Traces["states"],
): RunReport {
  // A hunt is an exercise in which the student must find the bug, so it gets no diagnosis.
  if (events[0].kind === "run" && events[0].facts.isHunt) return runReportOf(run);
  const found = diagnoseSafely(events, violation, states);
  const hasOtherCause = run.stalls !== undefined && hasCauseBesidesStalls(found, events, run.stallAt);
  const shownRun = hasOtherCause ? { ...run, stalls: undefined } : run;
  const { broken, otherMistake } = found;
  const explanation = shownRun.stalls ? { ...NO_EXPLANATION, broken, otherMistake } : found;
  const report = runReportOf(shownRun, { ...explanation, ...adviceFor(explanation, events) });
  return withTraceNotes(report, events, violation);
}

/** The diagnosis parses data that the submission wrote. If that throws, the failure must still be reported. */
function diagnoseSafely(...failure: Parameters<typeof explainRun>): Explanation {
  try {
    return explainRun(...failure);
  } catch (error) {
    return explainOwnError(error);
  }
}
