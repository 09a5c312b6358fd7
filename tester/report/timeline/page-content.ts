/** Collects the text and data for a run's page. */
import { type TraceEvent } from "../../engine/trace/event";
import { spansOf } from "../../engine/trace/turns";
import type { Inspected } from "../../engine/trace/inspected";
import { baseProtocolOf } from "../../protocols/base-protocol";
import { protocolIn } from "../../protocols/protocols";
import { savedAt, withSavedLogs } from "../../explain/raft/saved-logs";
import type { Failure, RunReport } from "../../explain/run-report";
import type { Problem } from "../../run/result";
import { cutShown, line, shown, type Shown } from "../../base/text/shown";
import type { Code } from "../../engine/realm/program";
import { auditNote } from "../audit-note";
import { bestSentences } from "../best-sentence";
import type { CodeContext } from "../code-context";
import { codeSection } from "../failure";
import { warningsText } from "../problems";
import { npxReplayCommand, shortToken } from "../run-commands";
import { diagramOf } from "../story/diagram";
import { paintFor } from "../terminal/paint";
import { testNote } from "../test-note";
import { ClientKinds } from "../cluster-view/client-kinds";
import { listingsOf } from "./listings";
import { marksOf } from "./marks";
import { KEY_EVENTS_MAX, type TimelineMark, type TimelineReport } from "./timeline-data";
import { waitUsOf } from "./wait";
import { placeIn } from "../../engine/trace/stack-frame";

/** The maximum number of events on a page. In a longer run, the earliest events are dropped. */
const EVENTS_MAX = 200_000;
const HEADLINE_MAX = 220;
/** A taller frame pushes the timeline out of view. The code panel has the whole file. */
const FRAME_ROWS = 12;
/** The Raft rules that an unsaved entry can break. */
const SAVING_RULES = ["saved-before-answered", "entries-stored-as-sent"];

export interface DrawnRun {
  runReport: RunReport;
  events: readonly TraceEvent[];
  /** The replicas' fields, if the run was inspected. */
  states?: readonly Inspected[] | undefined;
  /** The source code whose lines the page may show. */
  code?: Code | undefined;
  codeContext?: CodeContext | undefined;
  /** The type check's warnings. */
  warnings?: readonly Problem[] | undefined;
  /** The submission's folder, as the user typed it. */
  impl: string;
}

/**
 * Returns the lines that describe a failure, except for the key events and the servers' output, which the page draws
 * itself.
 */
function factsOf(failure: Failure): Shown[] {
  const { violation, rule, often, waiting, hidden, readAgain, storm } = failure;
  const { what, expected, got, frames, evidence = [] } = violation;
  const facts = [what, ...frames];
  if (expected.length > 0) facts.push(line`expected  ${expected}`);
  if (got.length > 0) facts.push(line`got       ${got}`);
  facts.push(...evidence);
  if (storm !== undefined) facts.push(storm.what, ...storm.frames);
  facts.push(rule, ...failure.facts, failure.voters ?? line``, failure.absent ?? line``);
  return [...facts, ...waiting, ...hidden, often, readAgain].filter((text) => text.length > 0);
}

type Heading = Pick<TimelineReport, "headline" | "diagnosis" | "law" | "facts">;

/** Divides a failure's text between the top of the page and the part that is folded away. */
function headingOf(run: RunReport["run"], failure: Failure, codeContext: CodeContext, kinds: ClientKinds): Heading {
  const { source, sentences } = bestSentences({ run, failure }, codeContext);
  const { origin, rule, layer } = failure;
  const { what } = failure.violation;
  const [first, ...others] = sentences;
  const headline = cutShown(source === "rule" ? line`${first}.` : first, HEADLINE_MAX);
  const diagnosis = [...others, origin === undefined ? "" : origin.isCertain ? rule : layer].filter(Boolean);
  const seen = source === "law" || what.length > HEADLINE_MAX ? [] : [what];
  const above = [headline, origin && rule, ...diagnosis, ...seen];
  return {
    headline: kinds.addKinds(headline),
    diagnosis: diagnosis.map((text) => kinds.addKinds(text)),
    law: kinds.addKinds([line`${failure.title}, ${failure.place}`, ...seen].join(". ")),
    facts: factsOf(failure).filter((text) => !above.includes(text)),
  };
}

/** Attaches the server's saved log to a mark, if the mark's mistake involves persistence. */
function withDisk(mark: TimelineMark, events: readonly TraceEvent[], { diagnosis }: RunReport): TimelineMark {
  const event = events[mark.n];
  const isAboutSaving =
    ["cause", "suspect"].includes(mark.kind) && SAVING_RULES.includes(diagnosis?.broken[0]?.rule ?? "");
  if (!isAboutSaving || !("server" in event)) return mark;
  const saved = savedAt(events, event.server, mark.n);
  if (saved === undefined) return mark;
  return {
    ...mark,
    disk: { server: event.server, first: saved.base + 1, terms: saved.entries.map(({ term }) => term) },
  };
}

export function frameText(codeContext: CodeContext, impl: string, rows?: number): string {
  const lines = codeSection({ codeContext, impl, paint: paintFor(false) }, rows);
  return lines.join("\n");
}

export function timelineReport(
  { runReport, events, states = [], code, codeContext = {}, warnings = [], impl }: DrawnRun,
  eventsMax = EVENTS_MAX,
): TimelineReport {
  const { token, verdict, reason, stats } = runReport.run;
  const { failure } = runReport;
  const protocol = protocolIn(events).name;
  const isRaft = baseProtocolOf(protocol) === "raft";
  const own = states.map((state) => beforeCrash(state, events));
  const known = isRaft ? withSavedLogs(events, own) : own;
  const omitted = Math.max(0, events.length - eventsMax);
  const kinds = new ClientKinds(stats.servers, events);
  const marks = marksOf(events, runReport)
    .map((mark) => ({ ...mark, text: kinds.addKinds(mark.text) }))
    .map((mark) => (isRaft ? withDisk(mark, events, runReport) : mark));
  const keyEvents = marks.slice(-KEY_EVENTS_MAX).map(({ n }) => n);
  const ending = verdict === "pass" ? line`No law was broken` : shown(reason ?? verdict);
  return {
    token: shortToken(token),
    ...(failure === undefined
      ? { headline: ending, diagnosis: [], law: "", facts: [] }
      : headingOf(runReport.run, failure, codeContext, kinds)),
    test: failure === undefined ? "" : [auditNote(runReport.run), testNote(runReport.run)].filter(Boolean).join(" "),
    isFailure: verdict === "fail",
    replay: npxReplayCommand(token, impl),
    frame: [warningsText(warnings, impl), frameText(codeContext, impl, FRAME_ROWS)].filter(Boolean).join("\n\n"),
    diagram: codeContext.story && diagramOf(codeContext.story),
    data: {
      protocol,
      servers: stats.servers,
      events: events.slice(omitted),
      states: known.filter(({ n, fields }) => n >= omitted && fields !== "{}"),
      sources: sourcesOf(events.slice(omitted), states),
      listings: code && listingsOf(events, states, code, omitted, codeContext.site, keyEvents),
      waitUs: waitUsOf(events),
      marks: marks.filter(({ n }) => n >= omitted),
      omitted,
    },
  };
}

/** A turn that ends in a crash is inspected at that crash, but the page shows its fields at the turn's last event. */
function beforeCrash(state: Inspected, events: readonly TraceEvent[]): Inspected {
  const event = events.at(state.n);
  return event?.kind === "crash" && event.server === state.server ? { ...state, n: state.n - 1 } : state;
}

/** Returns positions such as `raft.ts:12:3` by event number. Printed output has a position only in an inspected run. */
function sourcesOf(events: readonly TraceEvent[], states: readonly Inspected[]): Record<number, string> {
  const printed = new Map(states.filter(({ printedAt }) => printedAt).map(({ n, printedAt }) => [n, printedAt]));
  const sources: Record<number, string> = {};
  for (const { first, last } of spansOf(events)) {
    const turn = events.slice(first, last + 1);
    const places = turn.flatMap(({ n }) => printed.get(n) ?? []);
    for (const event of turn) {
      const place = event.kind === "throw" ? placeIn(event.error.frames) : event.kind === "log" && places.shift();
      if (place) sources[event.n] = place;
    }
  }
  return sources;
}
