/**
 * Collects everything that a run's timeline page shows: the headline and notes of its failure, the numbered steps of
 * its narrative, its events and server states, and the code that ran. html.ts renders the result.
 */
import type { TraceEvent, DemandName } from "../../engine/trace/event";
import { splitIntoSpans } from "../../engine/trace/turns";
import type { Inspected } from "../../engine/trace/inspected";
import { protocolIn } from "../../protocols/protocols";
import { recordingOf } from "../../explain/replay/recording";
import type { Shown } from "../../base/text/shown";
import { renderFailureWithoutCommands } from "../failure";
import { clickableLine } from "../problems";
import { npxReplayCommand, shortToken } from "../run-commands";
import { buildRunNarrative, type RunNarrative } from "../narrative/run-narrative";
import { createPaint } from "../terminal/paint";
import { describeTest } from "../test-note";
import type { DrawnRun } from "./drawn-run";
import { collectFieldWrites } from "./field-writes";
import { buildHeading } from "./heading";
import { isServiceRun } from "./service-lines";
import { buildListings } from "./listings";
import { collectStepCode } from "./step-code";
import type { TimelineData, TimelineReport } from "./timeline-data";
import { findTopPlace } from "../../engine/trace/stack-frame";
import { findScenario } from "../../course/registry";
import { operationsIn } from "../clerk-operations";
import { savedAt, withSavedLogs } from "../../explain/raft/saved-logs";
import type { RunReport } from "../../explain/run-report";
import { baseProtocolOf } from "../../protocols/base-protocol";
import type { NarrativeStep } from "../narrative/step";

/**
 * The demands (kinds of progress that a test requires) that fail by timing out. A quiet period is suspicious only if it
 * precedes one of these failures.
 */
const TIMEOUTS: readonly DemandName[] = ["leader", "same-term", "agreement", "operation", "longest-wait", "recovery"];

/** Returns how long a clerk or the tester waited, or undefined if the run didn't fail for taking too long. */
export function measureFailedWaitUs(events: readonly TraceEvent[]): number | undefined {
  const last = events.at(-1);
  if (last?.kind !== "unmet") return undefined;
  // An open operation lasts until the end.
  const operations = operationsIn(events)
    .map(({ invoke, ok }) => (ok ?? last).atUs - invoke.atUs)
    .sort((a, b) => a - b);
  // If the operations were too slow, use their median duration. Here and below, a length of 0 is no scale, so it
  // becomes undefined.
  if (last.demand === "operation-speed") return operations.at(operations.length >> 1) || undefined;
  if (!TIMEOUTS.includes(last.demand)) return undefined;
  const sinceUs = events.findLast(({ kind }) => kind === "apply" || kind === "fault" || kind === "step")?.atUs ?? 0;
  return Math.max(last.atUs - sinceUs, operations.at(-1) ?? 0) || undefined;
}

/** The maximum number of events on a page. In a longer run, the earliest events are dropped. */
const EVENTS_MAX = 200_000;
/** The lines of code near this many of the last steps are the first to get their values. */
const ANCHORS_MAX = 10;

/** Returns the terminal's report as plain text. The page has its own code frame, so the terminal's is left out. */
function renderReportTab(
  { runReport, codeContext, warnings = [], impl }: DrawnRun,
  narrative: RunNarrative,
  test: Shown | undefined,
): string {
  const context = { ...codeContext, site: undefined, tell: () => narrative };
  const options = { impl, paint: createPaint(false), width: Infinity, codeContext: context };
  const unindented = renderFailureWithoutCommands(runReport, options).replace(/^ {2}/gm, "");
  const problems = warnings.map((each) => clickableLine(each, impl));
  return [runReport.failure && test, unindented, ...problems].filter(Boolean).join("\n");
}

export function buildTimelineReport(drawnRun: DrawnRun, eventsMax = EVENTS_MAX): TimelineReport {
  const { runReport, events, codeContext = {}, omitsFiles, impl } = drawnRun;
  const { token, verdict, lab, scenario } = runReport.run;
  const narrative = codeContext.tell?.() ?? buildRunNarrative(runReport, events, codeContext);
  const testNote = describeTest(runReport.run, omitsFiles ? (file) => file : undefined);
  return {
    token: shortToken(token),
    crumbs: [`Lab ${lab.toUpperCase()}`, findScenario(lab, scenario)?.title ?? scenario],
    ...buildHeading(drawnRun, testNote),
    isFailure: verdict === "fail",
    audienceTag: drawnRun.audienceTag,
    report: renderReportTab(drawnRun, narrative, testNote),
    replay: omitsFiles ? undefined : npxReplayCommand(token, impl),
    operations: narrative.operations,
    legend: narrative.legend,
    data: buildData(drawnRun, narrative, Math.max(0, events.length - eventsMax)),
  };
}

/**
 * Collects what the page's script draws.
 *
 * @param omitted the number of first events that the page leaves out
 */
function buildData(drawnRun: DrawnRun, narrative: RunNarrative, omitted: number): TimelineData {
  const { runReport, events, states = [], code, codeContext = {}, omitsFiles } = drawnRun;
  const { name: protocol, replica } = protocolIn(events);
  const steps = narrative.steps.map((step) => withDisk(step, events, runReport));
  const stepEvents = steps.map(({ n }) => n);
  // The recording has the lines of code that ran in each event, and the values that they read.
  const recording = code && recordingOf(events, states, code);
  const { site } = codeContext;
  return {
    protocol,
    servers: runReport.run.stats.servers,
    omitted,
    events: events.slice(omitted),
    states: statesForPage(events, states).filter(({ n }) => n >= omitted),
    sources: collectSourcePositions(events.slice(omitted), states),
    waitUs: measureFailedWaitUs(events),
    replicaClass: isServiceRun(events) ? replica.className : undefined,
    steps,
    lanes: narrative.lanes,
    isWhole: narrative.legend === undefined ? undefined : true,
    stepCode: collectStepCode(recording, steps, site),
    listings: omitsFiles
      ? undefined
      : recording && buildListings(events, recording.lines, omitted, site, stepEvents.slice(-ANCHORS_MAX)),
    writes: recording && collectFieldWrites(recording, omitted, stepEvents),
  };
}

/** Returns positions such as `raft.ts:12:3` by event number. Printed output has a position only in an inspected run. */
function collectSourcePositions(events: readonly TraceEvent[], states: readonly Inspected[]): Record<number, string> {
  const printPlaces = new Map(states.filter(({ printedAt }) => printedAt).map(({ n, printedAt }) => [n, printedAt]));
  const sources: Record<number, string> = {};
  for (const { first, last } of splitIntoSpans(events)) {
    const turn = events.slice(first, last + 1);
    const places = turn.flatMap(({ n }) => printPlaces.get(n) ?? []);
    for (const event of turn) {
      const place = event.kind === "throw" ? findTopPlace(event.error.frames) : event.kind === "log" && places.shift();
      if (place) sources[event.n] = place;
    }
  }
  return sources;
}

/** The Raft rules that an unsaved entry can break. */
const SAVING_RULES = ["saved-before-answered", "entries-stored-as-sent"];

function isRaft(events: readonly TraceEvent[]): boolean {
  return baseProtocolOf(protocolIn(events).name) === "raft";
}

/** Prepares the servers' fields for the timeline page, and adds the logs that a Raft has saved to its disk. */
function statesForPage(events: readonly TraceEvent[], states: readonly Inspected[]): Inspected[] {
  const shifted = states.map((state) => shiftBeforeCrash(state, events));
  return (isRaft(events) ? withSavedLogs(events, shifted) : shifted).filter(({ fields }) => fields !== "{}");
}

/** Attaches the server's saved log to a step, if the step's mistake involves persistence. */
export function withDisk(step: NarrativeStep, events: readonly TraceEvent[], { diagnosis }: RunReport): NarrativeStep {
  const event = events[step.n];
  const mistake = step.kind === "mistake" ? diagnosis?.otherMistake : diagnosis?.broken[0];
  const isAboutSaving =
    ["cause", "suspect", "mistake"].includes(step.kind) && SAVING_RULES.includes(mistake?.rule ?? "");
  if (!isAboutSaving || !isRaft(events) || !("server" in event)) return step;
  const saved = savedAt(events, event.server, step.n);
  if (saved === undefined) return step;
  return {
    ...step,
    disk: { server: event.server, first: saved.base + 1, terms: saved.entries.map(({ term }) => term) },
  };
}

/** A turn that ends in a crash is inspected at that crash, but the page shows its fields at the turn's last event. */
function shiftBeforeCrash(state: Inspected, events: readonly TraceEvent[]): Inspected {
  const event = events.at(state.n);
  return event?.kind === "crash" && event.server === state.server ? { ...state, n: state.n - 1 } : state;
}
