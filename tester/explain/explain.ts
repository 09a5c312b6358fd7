/**
 * Builds the report on a run, including the diagnosis of why it failed. This is the commands' only entry point to the
 * diagnosis: they explain a result here, and then pass it to report/ for printing.
 */
import { medianOf } from "../base/median";
import { line, shown, type Shown } from "../base/text/shown";
import { formatSeconds, type TraceEvent } from "../engine/trace/event";
import { formatTimeouts } from "../engine/trace/failover-sample";
import { Trace } from "../engine/trace/trace";
import type { Violation } from "../laws/violation";
import { findStartOfWait } from "../run/order/beginning";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult, SuiteResult } from "../run/result";
import { describeAbsentAmong, describeAbsentServers, eventOfViolation } from "./absent-servers";
import { runReportOf, type RunReport } from "./run-report";
import type { Explanation } from "./diagnosis";
import { traceOf } from "./parsed-trace";
import { adviceFor } from "./read-again";
import { explainRun } from "./service/explain-service";
import { explainStalls, hasCauseBesidesStalls } from "./stalled-run";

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
  const runReport = reports.get(traced.shown) ?? buildReport(traced);
  reports.set(traced.shown, runReport);
  return runReport;
}

export function withRunReport<Result extends Traces & Pick<ScenarioResult, "shown">>(
  result: Result,
): Result & Pick<ExplainedResult, "runReport"> {
  return { ...result, runReport: result.shown && explain({ ...result, shown: result.shown }) };
}

export function withRunReports(suite: SuiteResult): ExplainedSuite {
  return { ...suite, scenarios: suite.scenarios.map(withRunReport) };
}

function buildReport({ shown: run, trace, traceExceeds, beginning, states }: TracedRun): RunReport {
  const { violation, verdict } = run;
  if (violation === undefined || verdict !== "fail") return runReportOf(run);
  const isTraceTooLong = traceExceeds !== undefined;
  const jsonl = isTraceTooLong ? beginning : trace;
  if (jsonl === undefined) return isTraceTooLong ? reportWithoutTrace(run) : runReportOf(run);
  const { events } = isTraceTooLong ? Trace.parse(jsonl) : traceOf(run, jsonl);
  const [first] = events;
  // A hunt is an exercise in which the student must find the bug, so it gets no diagnosis.
  if (first.kind === "run" && first.facts.isHunt) return runReportOf(run);
  const { n, atUs } = events.at(-1)!;
  // The beginning of a long trace doesn't reach the violation, so diagnose it as if the run had failed at its last
  // event.
  const violationInTrace = isTraceTooLong ? { ...violation, n, atUs } : violation;
  const report = withAbsentServers(
    buildDiagnosedReport(run, events, violationInTrace, states),
    events,
    violationInTrace,
  );
  const failure = report.failure!;
  const scope = isTraceTooLong
    ? [line`This run is long, so these facts are from its first ${formatSeconds(atUs)}.`]
    : [];
  const facts = failure.facts.length === 0 ? [] : failure.facts.toSpliced(1, 0, ...scope);
  return { ...report, failure: { ...failure, facts, causeAt: findStartOfWait(events)?.n ?? violation.writeAt } };
}

/** Adds which servers were down, paused or cut off to the report's failure. The stored diagnosis stays as it is. */
function withAbsentServers(report: RunReport, events: readonly TraceEvent[], violation: Violation): RunReport {
  const failure = report.failure!;
  const { origin, facts } = failure;
  // Absent servers may explain a fact, or an "unmet" event, which is a missed deadline for progress.
  const isRelevant = facts.length > 0 || events.at(violation.n)?.kind === "unmet";
  const absent =
    isRelevant && describeAbsentServers(events, eventOfViolation(events, violation), violation.servers.at(0));
  // `origin` is the first broken rule. The remark says which of the servers involved were absent at that event.
  const remark = origin && describeAbsentAmong(report.diagnosis!.broken[0].servers, events, origin.n);
  const changes = {
    origin: remark ? { ...origin, what: line`${origin.what} (${shown(remark)})` } : origin,
    absent: absent ? line`At the end, ${shown(absent)}` : undefined,
  };
  return { ...report, failure: { ...failure, ...changes } };
}

/**
 * Diagnoses a failure and builds its report. `run.stalls` is set if the run fails only because the tester delayed
 * single threads. The report then blames those delays, unless the diagnosis shows another cause, in which case it
 * doesn't mention them.
 */
function buildDiagnosedReport(
  run: RunOutcome,
  events: readonly TraceEvent[],
  violation: Violation,
  states: Traces["states"],
): RunReport {
  const found = diagnoseSafely(events, violation, states);
  const isCausedByStalls = run.stalls !== undefined && !hasCauseBesidesStalls(found, events, run.stallAt);
  const explanation = isCausedByStalls ? explainStalls(events, found.broken) : found;
  const diagnosis = { ...explanation, ...adviceFor(explanation, events) };
  return runReportOf(isCausedByStalls || run.stalls === undefined ? run : { ...run, stalls: undefined }, diagnosis);
}

/** A program that polls has a long trace of failovers, but its outcome has what they measured. */
function describeFailovers({ failovers, violation }: RunOutcome): Shown[] {
  if (failovers?.timers === undefined || violation?.law !== "leader") return [];
  const { timers, timesMs, splitVotes, retries } = failovers;
  const again = retries ? line`, and ${shown(formatTimeouts(retries))} after a split vote` : line``;
  const splits = splitVotes === 0 ? line`` : line`, and ${splitVotes} of ${timesMs.length} had split votes`;
  return [
    line`Timers seen: timeouts of ${shown(formatTimeouts(timers))}${again}. They should lie between 300 and 1,000 ms, and vary by 150 ms or more.`,
    line`The median failover took ${Math.round(medianOf(timesMs) ?? 0)} ms${splits}.`,
  ];
}

function reportWithoutTrace(run: RunOutcome): RunReport {
  const report = runReportOf(run);
  const rule = line`No diagnosis: this run's trace is too large.`;
  const facts =
    run.stuckClerk === undefined ? [...report.failure!.facts, ...describeFailovers(run)] : [shown(run.stuckClerk)];
  return { ...report, failure: { ...report.failure!, rule, facts } };
}

/** The diagnosis parses data that the submission wrote. If that throws, the failure must still be reported. */
function diagnoseSafely(...failure: Parameters<typeof explainRun>): Explanation {
  try {
    return explainRun(...failure);
  } catch (error) {
    return { broken: [], story: [], waiting: [], hidden: [`raftlab can't analyze this run: ${String(error)}`] };
  }
}
