/**
 * Finds the events that are related to a failure, although neither the law nor the diagnosis cites them: the messages
 * that led to it, the last elections, the history of its entry, or the stalls (delayed threads) that brought it out.
 */
import type { TraceEvent } from "../../engine/trace/event";
import { findStallSpans } from "../../engine/trace/stalls";
import type { RunReport } from "../../explain/run-report";
import { inTraceOrder } from "../../explain/search-lists";
import type { NarratedRun } from "./narrated-run";

const EVENTS_MAX = 12;
const STALLS_MAX = 3;
/** The most messages to follow backward from an event. */
const HOPS_MAX = 4;

/**
 * Returns the related events in trace order. A run without a diagnosis has none.
 *
 * @param followsRequest whether the narrative follows a client's request. Messages among replicas then explain little.
 */
export function findRelatedEvents(run: NarratedRun, report: RunReport, followsRequest: boolean): TraceEvent[] {
  if (report.diagnosis === undefined) return [];
  const events = report.run.stalls ? eventsOfStalls(run) : rankEvents(run, report, followsRequest);
  return [...new Set(events)].slice(0, EVENTS_MAX).sort(inTraceOrder);
}

/** Returns the events around the first broken rule and the violation, the most important first. */
function rankEvents(run: NarratedRun, report: RunReport, followsRequest: boolean): TraceEvent[] {
  const violation = report.run.violation!;
  const end = run.events[violation.n] ?? run.events.at(-1)!;
  const { n = end.n, earlier, term, index, servers = [] } = report.diagnosis!.broken[0] ?? {};
  const past = run.events.slice(0, n + 1).reverse();
  const elections = past.filter((each) => each.kind === "state" && each.isLeader && each.term === (term ?? each.term));
  if (followsRequest) return elections.slice(0, 1);
  const blamed = [...servers, ...violation.servers];
  return [
    past[0],
    ...(earlier === undefined ? [] : [run.events[earlier]]),
    ...traceBack(run, past[0]),
    ...traceBack(run, end),
    ...past.filter((each) => each.kind === "started" && each.isLeader && each.index === index),
    ...elections.slice(0, 2),
    ...past.filter((each) =>
      each.kind === "snapshot" || each.kind === "applySnapshot"
        ? blamed.includes(each.server)
        : each.kind === "apply" && each.index === index,
    ),
  ];
}

/** Returns the chain of messages that caused an event, the latest first. It may end in a command. */
function traceBack(run: NarratedRun, event: TraceEvent, hops = HOPS_MAX): TraceEvent[] {
  const { trigger = event } = run.turnOf(event) ?? {};
  if (trigger.kind === "start") return [trigger];
  const sending = run.sendingOf(trigger);
  return sending === undefined || hops === 0 ? [] : [sending, ...traceBack(run, sending, hops - 1)];
}

/** Returns the start and the end of the last stalls, and the latest changes of their servers in between. */
function eventsOfStalls(run: NarratedRun): TraceEvent[] {
  return findStallSpans(run.events)
    .slice(-STALLS_MAX)
    .flatMap(({ stall, end }) => [
      stall,
      ...run.eventsOf("state", stall.server, stall.n, end?.n).slice(-1),
      ...run.eventsOf("apply", stall.server, stall.n, end?.n).slice(-1),
      ...(end ? [end] : []),
    ]);
}
