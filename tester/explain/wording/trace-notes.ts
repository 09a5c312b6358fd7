/** Adds to the texts of a failure what its trace shows besides the diagnosis, or says that there is no trace. */
import { medianOf } from "../../base/median";
import { line, shown, type Shown } from "../../base/text/shown";
import { formatSeconds, type TraceEvent } from "../../engine/trace/event";
import { formatTimeouts } from "../../engine/trace/failover-sample";
import type { Violation } from "../../laws/violation";
import { findStartOfWait } from "../../run/order/beginning";
import { REPLAY_TRACE_MAX } from "../../run/limits";
import type { RunOutcome } from "../../run/outcome";
import { eventOfViolation } from "../absent-servers";
import { type Explanation, NO_EXPLANATION } from "../diagnosis";
import type { RunReport, Failure } from "../run-report";
import { describeAbsentServers, describeAbsentAmong } from "./absences";
import { runReportOf } from "./failure";

/** Adds to a failure which servers were down, paused or cut off, and the event near which its cause lies. */
export function withTraceNotes(report: RunReport, events: readonly TraceEvent[], violation: Violation): RunReport {
  const failure = report.failure!;
  const { origin, facts } = failure;
  // Absent servers may explain a fact, or an "unmet" event, which is a missed deadline for progress.
  const isRelevant = facts.length > 0 || events.at(violation.n)?.kind === "unmet";
  const absent =
    isRelevant && describeAbsentServers(events, eventOfViolation(events, violation), violation.servers.at(0));
  // `origin` is the first broken rule. The remark says which of the servers involved were absent at that event.
  const remark = origin && describeAbsentAmong(report.diagnosis!.broken[0].servers, events, origin.n);
  return withChanges(report, {
    origin: remark ? { ...origin, what: line`${origin.what} (${shown(remark)})` } : origin,
    absent: absent ? line`At the end, ${shown(absent)}` : undefined,
    causeAt: findStartOfWait(events)?.n ?? violation.writeAt,
  });
}

function withChanges(report: RunReport, changes: Partial<Failure>): RunReport {
  return { ...report, failure: { ...report.failure!, ...changes } };
}

/** Says, after the first fact, that the facts are from the beginning of a long run. */
export function withScope(report: RunReport, untilUs: number): RunReport {
  const { facts } = report.failure!;
  if (report.diagnosis === undefined || facts.length === 0) return report;
  const scope = line`This run is long, so these facts are from its first ${formatSeconds(untilUs)}.`;
  return withChanges(report, { facts: facts.toSpliced(1, 0, scope) });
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

/** @param limit the length that the trace exceeds */
export function reportWithoutTrace(run: RunOutcome, limit: number): RunReport {
  const report = runReportOf(run);
  const rule =
    limit < REPLAY_TRACE_MAX
      ? line`This run is long, so only its replay has a diagnosis.`
      : line`No diagnosis: this run's trace is too large.`;
  const facts =
    run.stuckClerk === undefined ? [...report.failure!.facts, ...describeFailovers(run)] : [shown(run.stuckClerk)];
  return withChanges(report, { rule, facts });
}

/** The explanation of a run whose diagnosis threw. */
export function explainOwnError(error: unknown): Explanation {
  return { ...NO_EXPLANATION, hidden: [`raftlab can't analyze this run: ${String(error)}`] };
}
