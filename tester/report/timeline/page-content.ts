/**
 * Collects everything that a run's timeline page shows: the headline and notes of its failure, the numbered steps of
 * its narrative, its events and server states, and the code that ran. html.ts renders the result.
 */
import { type TraceEvent } from "../../engine/trace/event";
import { splitIntoSpans } from "../../engine/trace/turns";
import type { Inspected } from "../../engine/trace/inspected";
import { baseProtocolOf } from "../../protocols/base-protocol";
import { protocolIn } from "../../protocols/protocols";
import { savedAt, withSavedLogs } from "../../explain/raft/saved-logs";
import { recordingOf } from "../../explain/replay/recording";
import type { RunReport } from "../../explain/run-report";
import type { Problem } from "../../run/result";
import { cutShown, line, shown, type Shown } from "../../base/text/shown";
import type { Code } from "../../engine/runtime/program";
import { DEMANDS } from "../../laws/demands";
import { describeAudit } from "../audit-note";
import { chooseBestSentences } from "../best-sentence";
import type { CodeContext } from "../code-context";
import { collectFacts, renderFailureWithoutCommands } from "../failure";
import { clickableLine } from "../problems";
import { describeBrokenRule } from "../rule-text";
import { npxReplayCommand, shortToken } from "../run-commands";
import { buildRunNarrative, type RunNarrative } from "../narrative/run-narrative";
import type { NarrativeStep } from "../narrative/step";
import { createPaint } from "../terminal/paint";
import { describeTest } from "../test-note";
import { ClientKinds } from "../cluster-view/client-kinds";
import { collectFieldWrites } from "./field-writes";
import { isServiceRun } from "./service-lines";
import { buildListings } from "./listings";
import { collectStepCode } from "./step-code";
import type { TimelineReport } from "./timeline-data";
import { measureFailedWaitUs } from "./wait";
import { findTopPlace } from "../../engine/trace/stack-frame";
import { findScenario } from "../../course/registry";

/** The maximum number of events on a page. In a longer run, the earliest events are dropped. */
const EVENTS_MAX = 200_000;
/** The lines of code near this many of the last steps are the first to get their values. */
const ANCHORS_MAX = 10;
const HEADLINE_MAX = 220;
/** The length limits for a note, and for an expected or actual result. The "Report" tab has their whole text. */
const NOTE_MAX = 400;
const RESULT_MAX = 180;
/** The Raft rules that an unsaved entry can break. */
const SAVING_RULES = ["saved-before-answered", "entries-stored-as-sent"];

/** A run for which a timeline page is built. */
export interface DrawnRun {
  runReport: RunReport;
  events: readonly TraceEvent[];
  /** The replicas' fields, if the run was inspected. */
  states?: readonly Inspected[] | undefined;
  /** The source code whose lines the page may show. */
  code?: Code | undefined;
  /**
   * Set for a grader's page. It has no whole files, and names a test's file by its path in the handout. It has no
   * command either, since the student and the staff both read it, and need different ones.
   */
  omitsFiles?: boolean | undefined;
  codeContext?: CodeContext | undefined;
  /** The type check's warnings. */
  warnings?: readonly Problem[] | undefined;
  /** The submission's folder, as the user typed it. */
  impl: string;
}

type Heading = Pick<TimelineReport, "headline" | "rule" | "notes" | "verdict">;

function describeDrawnTest({ runReport, omitsFiles }: DrawnRun): Shown | undefined {
  return describeTest(runReport.run, omitsFiles ? (file) => file : undefined);
}

/**
 * `origin` is the first rule of the protocol that was broken, or may have been. It gets a note if it adds something to
 * the violation's message.
 */
function describeOrigin({ origin }: NonNullable<RunReport["failure"]>): Shown | undefined {
  if (!origin?.addsInformation) return undefined;
  return line`At ${origin.at}, ${origin.what}.`;
}

/**
 * Divides a failure's text between the top of the page (`headline` and `rule`), the `notes` below the code, and the
 * rows of the failing step (`verdict`).
 */
function buildHeading(drawnRun: DrawnRun, kinds: ClientKinds): Heading {
  const { runReport, codeContext = {}, warnings = [] } = drawnRun;
  const { run, failure } = runReport;
  if (failure === undefined) {
    const headline = run.verdict === "pass" ? "No law was broken" : shown(run.reason ?? run.verdict);
    return { headline, notes: [], verdict: [] };
  }

  const { source, sentences } = chooseBestSentences({ run, failure }, codeContext);
  const { origin, violation, layer, storm, often, earlierLab, readAgain } = failure;
  const [first, ...others] = sentences;
  const originNote = source === "rule" ? undefined : describeOrigin(failure);
  // The message of a failed demand (required progress) only repeats its title.
  const violationText = run.violation!.law in DEMANDS ? undefined : violation.what;
  const findings = [...others, originNote, ...warnings.slice(0, 1).map((each) => clickableLine(each)), violationText];
  const notes = [
    ...findings,
    ...collectFacts(failure, { codeContext }),
    layer,
    violation.meanwhile,
    storm?.what,
    often,
    earlierLab,
    readAgain,
    describeAudit(run) ?? describeDrawnTest(drawnRun),
  ];
  const { expected, got, title } = violation;
  // Two values that differ only in a part that was cut off look equal, so neither is shown.
  const compared = (text: Shown): string => (expected === got ? "" : cutShown(text, RESULT_MAX));
  const verdict = Object.entries({
    Expected: compared(expected),
    Got: compared(got),
    Law: origin?.isCertain ? title : "",
  });
  return {
    headline: kinds.addKinds(cutShown(source === "rule" ? line`${first}.` : first, HEADLINE_MAX)),
    rule: describeBrokenRule(runReport),
    notes: [...new Set(notes)].flatMap((text) =>
      text && text !== first ? kinds.addKinds(cutShown(text, NOTE_MAX)) : [],
    ),
    verdict: verdict.filter(([, text]) => text !== ""),
  };
}

/** Attaches the server's saved log to a step, if the step's mistake involves persistence. */
function withDisk(step: NarrativeStep, events: readonly TraceEvent[], { diagnosis }: RunReport): NarrativeStep {
  const event = events[step.n];
  const isAboutSaving =
    ["cause", "suspect", "mistake"].includes(step.kind) && SAVING_RULES.includes(diagnosis?.broken[0]?.rule ?? "");
  if (!isAboutSaving || !("server" in event)) return step;
  const saved = savedAt(events, event.server, step.n);
  if (saved === undefined) return step;
  return {
    ...step,
    disk: { server: event.server, first: saved.base + 1, terms: saved.entries.map(({ term }) => term) },
  };
}

/** Returns the terminal's report as plain text. The page has its own code frame, so the terminal's is left out. */
function renderReportTab(drawnRun: DrawnRun, getNarrative: () => RunNarrative): string {
  const { runReport, codeContext, warnings = [], impl } = drawnRun;
  const test = runReport.failure && describeDrawnTest(drawnRun);
  const problems = warnings.map((each) => clickableLine(each, impl));
  const context = { ...codeContext, site: undefined, tell: getNarrative };
  const options = { impl, paint: createPaint(false), width: Infinity, codeContext: context };
  return [test, renderFailureWithoutCommands(runReport, options).replace(/^ {2}/gm, ""), ...problems]
    .filter(Boolean)
    .join("\n");
}

function replayCommandOf({ runReport, impl, omitsFiles }: DrawnRun): Shown | undefined {
  return omitsFiles ? undefined : npxReplayCommand(runReport.run.token, impl);
}

export function buildTimelineReport(drawnRun: DrawnRun, eventsMax = EVENTS_MAX): TimelineReport {
  const { runReport, events, states = [], code, codeContext = {} } = drawnRun;
  const { token, verdict, lab, scenario, stats } = runReport.run;
  const { site } = codeContext;
  const { name: protocol, replica } = protocolIn(events);
  const isRaft = baseProtocolOf(protocol) === "raft";
  const shiftedStates = states.map((state) => shiftBeforeCrash(state, events));
  const allStates = isRaft ? withSavedLogs(events, shiftedStates) : shiftedStates;
  const omitted = Math.max(0, events.length - eventsMax);
  const narrative = codeContext.tell?.() ?? buildRunNarrative(runReport, events, codeContext);
  const steps = narrative.steps.map((step) => (isRaft ? withDisk(step, events, runReport) : step));
  const recording = code && recordingOf(events, states, code);
  const anchors = steps.slice(-ANCHORS_MAX).map(({ n }) => n);
  const listings =
    recording && !drawnRun.omitsFiles ? buildListings(events, recording.lines, omitted, site, anchors) : undefined;
  return {
    token: shortToken(token),
    crumbs: [`Lab ${lab.toUpperCase()}`, findScenario(lab, scenario)?.title ?? scenario],
    ...buildHeading(drawnRun, new ClientKinds(stats.servers, events)),
    isFailure: verdict === "fail",
    report: renderReportTab(drawnRun, () => narrative),
    replay: replayCommandOf(drawnRun),
    operations: narrative.operations,
    legend: narrative.legend,
    data: {
      protocol,
      servers: stats.servers,
      events: events.slice(omitted),
      states: allStates.filter(({ n, fields }) => n >= omitted && fields !== "{}"),
      sources: collectSourcePositions(events.slice(omitted), states),
      listings,
      writes:
        recording &&
        collectFieldWrites(
          recording,
          omitted,
          steps.map(({ n }) => n),
        ),
      waitUs: measureFailedWaitUs(events),
      steps,
      stepCode: collectStepCode(recording, steps, site),
      replicaClass: isServiceRun(events) ? replica.className : undefined,
      lanes: narrative.lanes,
      // Only a counterexample has a narrative of its whole run.
      isWhole: codeContext.narrative && true,
      omitted,
    },
  };
}

/** A turn that ends in a crash is inspected at that crash, but the page shows its fields at the turn's last event. */
function shiftBeforeCrash(state: Inspected, events: readonly TraceEvent[]): Inspected {
  const event = events.at(state.n);
  return event?.kind === "crash" && event.server === state.server ? { ...state, n: state.n - 1 } : state;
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
