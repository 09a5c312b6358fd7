/** Chooses the events that the page marks. For a failure, they lead from the cause to the violation. */
import { brief } from "../../engine/trace/brief";
import { EventDescriber, isIdle } from "../../engine/trace/event-describer";
import { formatResult, isWrite } from "../../engine/trace/operations";
import { groupsIn } from "../../engine/trace/groups";
import { secondsOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import type { Diagnosis } from "../../explain/diagnosis";
import type { Failure, RunReport } from "../../explain/run-report";
import { protocolIn } from "../../protocols/protocols";
import { callOf, actionOf, groupNote } from "../cluster-view/captions";
import { KEY_EVENTS_MAX, type TimelineMark, type TimelineReport } from "./timeline-data";
import { TIMEOUTS } from "./wait";

const KEY_EVENTS_MIN = 5;
/** The minimum time without progress after which a run counts as stuck. */
const STUCK_MIN_US = 1_000_000;
const CAPTION_MAX = 300;

/** The order of marks that belong to the same event. */
const ORDER: readonly TimelineMark["kind"][] = ["turning point", "event", "stuck", "suspect", "cause", "violation"];

/** Returns the marks in order. Without a diagnosis, they are the run's turning points. */
export function marksOf(events: readonly TraceEvent[], runReport: RunReport): TimelineMark[] {
  const { failure, diagnosis, run } = runReport;
  const narrator = new Narrator(events, run.stats.servers);
  const turningPoints = events.filter(isTurningPoint);
  if (failure === undefined) return narrator.marks(turningPoints, "turning point");
  const end = Math.min(failure.violation.n, events.length - 1);
  const violation = violationMark(failure, events[end], narrator);
  if (diagnosis === undefined) return inOrder([...narrator.marks(turningPoints, "turning point"), violation]);
  const past = events.slice(0, end + 1);
  const causes = causesOf(runReport, past, narrator);
  const needed = withoutRepeats([violation, ...causes], narrator.marks(counterpartsOf(past, violation.nodes!)));
  const narrated = failure.story.map(({ n, text }) => narrator.reword(n, text)).filter(({ n }) => n <= end);
  let keyEvents = withoutRepeats(withoutRepeats(needed, evidenceOf(failure, end)), narrated);
  for (const more of [past.filter(isTurningPoint), past.filter(isProgress)]) {
    const missing = KEY_EVENTS_MIN - mergeFaults(keyEvents, events).length;
    const unused = more.filter(({ n }) => keyEvents.every((mark) => mark.n !== n));
    if (missing > 0) keyEvents = withoutRepeats(keyEvents, narrator.marks(unused).slice(-missing));
  }
  return shorten(mergeFaults(keyEvents, events), needed).map((mark) => ({
    ...mark,
    text: capitalizeArticle(mark.text),
  }));
}

/**
 * Turns each line of evidence that names an event into a mark. The line's time is stripped, because a mark shows its
 * own.
 */
function evidenceOf({ violation: { evidence = [], evidenceAt = [] } }: Failure, end: number): TimelineMark[] {
  return evidence.flatMap((text, i): TimelineMark[] =>
    evidenceAt[i] <= end ? [{ n: evidenceAt[i], kind: "event", text: text.replace(/^[\d.]+ s +/, "") }] : [],
  );
}

/** A mark that would repeat the page's headline only says what happens in its event. */
export function withHeadlineOnce(report: TimelineReport, { failure }: RunReport): TimelineReport {
  const { data, headline } = report;
  const repeats = (text: string): boolean => [text, `${text}.`].includes(headline);
  const textAt = ({ n, kind }: TimelineMark): string =>
    failure?.story.find((each) => each.n === n && !repeats(each.text))?.text ??
    (kind === "violation" ? "The run fails here" : `The mistake ${kind === "cause" ? "appears" : "may be"} here`);
  const marks = data.marks.map((mark) => (repeats(mark.text) ? { ...mark, text: textAt(mark) } : mark));
  return { ...report, data: { ...data, marks } };
}

function capitalizeArticle(text: string): string {
  return text.replace(/^(the|an?) /, (article) => article[0].toUpperCase() + article.slice(1));
}

/** Whether an event changes the course of a run: an action of the tester, or a new leader. */
function isTurningPoint(event: TraceEvent): boolean {
  if (event.kind === "boot") return event.incarnation > 1;
  if (event.kind === "fault") return !isIdle(event);
  return (
    ["step", "crash", "pause", "resume", "stall", "unstall"].includes(event.kind) ||
    (event.kind === "state" && event.isLeader)
  );
}

function isProgress(event: TraceEvent): boolean {
  return event.kind === "state" ? event.term > 0 : ["boot", "started", "apply", "ok"].includes(event.kind);
}

function inOrder(marks: TimelineMark[]): TimelineMark[] {
  return marks.sort((a, b) => a.n - b.n || ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
}

function withoutRepeats(marks: readonly TimelineMark[], more: readonly TimelineMark[]): TimelineMark[] {
  return inOrder([...marks, ...more.filter(({ n }) => marks.every((mark) => mark.n !== n))]);
}

/**
 * Returns the violation's mark. It gives the event and what was expected, because the headline already says the rest.
 */
function violationMark({ violation }: Failure, event: TraceEvent, narrator: Narrator): TimelineMark {
  const { what, expected, got, servers } = violation;
  const said = ["state", "apply", "ok"].includes(event.kind) ? narrator.sentence(event) : undefined;
  const sentences = [
    said ?? narrator.replyToClient(event),
    expected && `Expected: ${expected}`,
    said === undefined && got && `Got: ${got}`,
  ];
  const text = expected === "" ? what : sentences.filter(Boolean).join(". ");
  return { n: event.n, kind: "violation", text: brief(text, CAPTION_MAX), nodes: [...servers] };
}

/**
 * Returns the mark of the first mistake. For an unexplained timeout, it also marks the point where progress stopped.
 */
function causesOf({ failure, diagnosis }: RunReport, past: readonly TraceEvent[], narrator: Narrator): TimelineMark[] {
  const { origin } = failure!;
  const causes: TimelineMark[] = [];
  if (origin?.isNews === true) {
    const nodes = diagnosis!.broken[0].servers;
    causes.push({ n: origin.n, kind: origin.isCertain ? "cause" : "suspect", text: origin.what, nodes });
  }
  const last = past[past.length - 1];
  if (last.kind !== "unmet" || !TIMEOUTS.includes(last.demand) || origin?.isCertain === true) return causes;
  const invoke = blamedOperation(diagnosis!, past);
  const stop =
    invoke ?? past.findLast((event) => isTurningPoint(event) || event.kind === "apply" || event.kind === "ok");
  const isExplained = causes.some(({ n }) => last.atUs - (past[n] ?? last).atUs >= STUCK_MIN_US);
  if (stop === undefined || isExplained || last.atUs - stop.atUs < STUCK_MIN_US) return causes;
  const missing = invoke ? "the operation doesn't return" : "nothing is applied and no server becomes leader";
  const quiet = `In the ${secondsOf(last.atUs - stop.atUs)} after this, ${missing}`;
  return [{ n: stop.n, kind: "stuck", text: `${narrator.sentence(stop)}. ${quiet}` }, ...causes];
}

/** If the first fact that names a node is about a clerk, returns the start of that clerk's open operation. */
function blamedOperation({ facts = [] }: Diagnosis, past: readonly TraceEvent[]): TraceEvent | undefined {
  const [node] = facts.flatMap(({ nodes = [] }) => nodes);
  const last = past.findLast((event) => (event.kind === "invoke" || event.kind === "ok") && event.server === node);
  return last?.kind === "invoke" ? last : undefined;
}

/**
 * Returns the earlier events that the last event contradicts, such as another leader's election or a completed write.
 */
function counterpartsOf(past: readonly TraceEvent[], nodes: readonly NodeId[]): TraceEvent[] {
  const last = past[past.length - 1];
  if (!("server" in last)) return [];
  const others = past.filter(
    (event) => "server" in event && event.server !== last.server && nodes.includes(event.server),
  );
  if (last.kind === "state") {
    return others.filter((event) => event.kind === "state" && event.isLeader && event.term === last.term).slice(0, 1);
  }
  if (last.kind === "apply") {
    // Search this server's events too, because it may contradict an entry that it applied before a restart.
    const earlier = past.filter((event) => event.kind === "apply" && event.index === last.index && event !== last);
    return earlier.filter((event) => "server" in event && nodes.includes(event.server)).slice(0, 1);
  }
  if (last.kind !== "ok") return [];
  const asked = new Map(past.flatMap((event) => (event.kind === "invoke" ? [[event.operation, event]] : [])));
  const { key, n } = asked.get(last.operation)!;
  const writes = others.filter((event) => {
    const request = event.kind === "ok" && event.n < n ? asked.get(event.operation) : undefined;
    return request?.key === key && key !== "" && isWrite(request);
  });
  return writes.slice(-1);
}

/** Merges consecutive network faults that happen at the same time into one step. */
function mergeFaults(keyEvents: readonly TimelineMark[], events: readonly TraceEvent[]): TimelineMark[] {
  const steps: TimelineMark[] = [];
  const isFault = ({ n, kind }: TimelineMark): boolean => kind === "event" && events[n].kind === "fault";
  for (const mark of keyEvents) {
    const before = steps.at(-1);
    const isSame = before && isFault(before) && isFault(mark) && events[before.n].atUs === events[mark.n].atUs;
    if (isSame === true) steps[steps.length - 1] = { ...mark, text: `${before!.text}. ${mark.text}` };
    else steps.push(mark);
  }
  return steps;
}

/**
 * Shortens the key events to their limit by dropping those furthest from the `needed` steps. In a tie, the earlier
 * step is dropped.
 */
function shorten(keyEvents: readonly TimelineMark[], needed: readonly TimelineMark[]): TimelineMark[] {
  const anchors = keyEvents.flatMap((mark, i) => (needed.includes(mark) ? [i] : []));
  const distance = (i: number): number => Math.min(...anchors.map((anchor) => Math.abs(anchor - i)));
  const kept = [...keyEvents.keys()].sort((a, b) => distance(a) - distance(b) || b - a).slice(0, KEY_EVENTS_MAX);
  return keyEvents.filter((_, i) => kept.includes(i));
}

/** Describes events for captions. A caption must stand on its own, so it always names the clerk's operation. */
class Narrator {
  private readonly describer: EventDescriber;

  constructor(
    private readonly events: readonly TraceEvent[],
    private readonly servers: number,
  ) {
    this.describer = new EventDescriber(events, servers, protocolIn(events).words);
  }

  sentence(event: TraceEvent): string | undefined {
    const [run] = this.events;
    const said = this.ownSentence(event) ?? this.describer.sentence(event);
    return event.kind === "state" && run.kind === "run" ? `${said}${groupNote(groupsIn(run), event.server)}` : said;
  }

  /** Describes a reply to a client in terms of the client's operation. Returns undefined for other events. */
  replyToClient(event: TraceEvent): string | undefined {
    if (event.kind !== "answer") return undefined;
    const { name } = this.describer;
    const request = this.requestOf(event.to, event.n);
    return request && `${name(event.server)} replies to ${name(event.to)}'s ${callOf(request)}`;
  }

  marks(events: readonly TraceEvent[], kind: TimelineMark["kind"] = "event"): TimelineMark[] {
    return events.flatMap((event) => {
      const text = this.sentence(event);
      return text === undefined ? [] : [{ n: event.n, kind, text }];
    });
  }

  reword(n: number, text: string): TimelineMark {
    const event = this.events[n];
    return { n, kind: "event", text: (event && this.ownSentence(event)) ?? text };
  }

  private ownSentence(event: TraceEvent): string | undefined {
    const { name } = this.describer;
    if (!("server" in event) || event.server < this.servers) return actionOf(event, name);
    const request = this.requestOf(event.server, event.n);
    if (request === undefined) return undefined;
    const call = callOf(request);
    if (event.kind === "send") return `${name(event.server)} sends its ${call} to ${name(event.to)}`;
    if (event.kind !== "ok") return actionOf(event, name);
    const result = formatResult(event);
    return `${name(event.server)}'s ${call} ${result === undefined ? "completes" : `returns ${brief(result)}`}`;
  }

  /** Returns a clerk's latest operation up to event `n`. */
  private requestOf(clerk: NodeId, n: number): EventOf<"invoke"> | undefined {
    for (let at = n; at >= 0; at--) {
      const event = this.events[at];
      if (event.kind === "invoke" && event.server === clerk) return event;
    }
    return undefined;
  }
}
