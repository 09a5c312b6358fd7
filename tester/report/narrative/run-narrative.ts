/**
 * Builds a run's narrative: a few numbered steps that show what led to its failure. The terminal, the timeline page and
 * the animation all show it.
 */
import { shouldThrowHiddenErrors } from "../../base/fault";
import { serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { isTrigger } from "../../engine/trace/turns";
import type { FoundCode } from "../../explain/locate/find-code";
import type { Site } from "../../explain/locate/site";
import { isKind } from "../../explain/search-lists";
import { messagePhrasesIn } from "../../explain/wording/story/message-phrases";
import type { Failure, RunReport } from "../../explain/run-report";
import { isAboutReplicas } from "../../explain/service/layers";
import { findStartOfWait } from "../../run/order/beginning";
import { missesRate } from "../../run/outcome";
import { ClientKinds } from "../cluster-view/client-kinds";
import { findOwed, selectEssentialEvents, selectFillerEvents, type Blame } from "./selection";
import { Faults } from "./faults";
import { buildOperationBars } from "./operations";
import { Outline } from "./outline";
import { findRelatedEvents } from "./related-events";
import { RequestNarrative } from "./request-narrative";
import type { NarrativeStep } from "./step";
import { NarratedRun } from "./narrated-run";
import { isStepListRun, joinFollowUps, selectWholeRun, findFinalCheck, describeFinalCheck } from "./whole-run";

export interface RunNarrative {
  steps: NarrativeStep[];
  /** The nodes that take part. Each gets a lane in the diagram. */
  lanes: NodeId[];
  operations?: ReturnType<typeof buildOperationBars>;
  /** Set if the steps are the whole run, that of a short counterexample. It says what they leave out. */
  legend?: string | undefined;
  /** Set if little is known about what led to the failure, so that the steps say little. */
  isSparse?: boolean;
  /** Tells the steps again for a reader who won't see the first `skipped`, so that no text refers to those. */
  textsWithout?: ((skipped: number) => string[]) | undefined;
}

/**
 * An overtaken message is called late only if it took this long, because quicker ones overtake each other harmlessly.
 * The limit doesn't apply to a counterexample, which reorders messages on purpose.
 */
const SLOW_US = 20_000;
const STEPS_MAX = 10;
/** A narrative with fewer steps is padded with less important events. */
const STEPS_MIN = 5;
/** A run that passed has no cause to explain, so its narrative lists its last elections, up to this many. */
const ELECTIONS_MAX = 40;
/** The lines of text that fit beside the arrows on a laptop's screen, apart from the titles and the law. */
const SCREEN = { lines: 20.5, columns: 64, linesBetweenSteps: 0.55 };
/** If a run has more servers, only those that act get a lane. */
const LANES_MAX = 7;

export function buildRunNarrative(
  runReport: RunReport,
  events: readonly TraceEvent[],
  context: FoundCode = {},
): RunNarrative {
  const { violation } = runReport.run;
  try {
    const phrases = messagePhrasesIn(events);
    const listed = isStepListRun(runReport.run) && new NarratedRun(phrases, 0, joinFollowUps(phrases.events));
    const whole = listed ? selectWholeRun(listed) : undefined;
    const run = (whole && listed) || new NarratedRun(phrases, SLOW_US);
    const narrative = violation ? narrateFailingRun(run, runReport, context, whole) : narratePassingRun(run, whole);
    const kinds = new ClientKinds(run.servers, events);
    for (const step of narrative.steps) step.text = kinds.addKinds(step.text);
    const { textsWithout } = narrative;
    return {
      ...narrative,
      textsWithout: textsWithout && ((skipped) => textsWithout(skipped).map((text) => kinds.addKinds(text))),
    };
  } catch (error) {
    if (shouldThrowHiddenErrors()) throw error;
    // The submission wrote the messages, so they can take any form. The failure must still be shown.
    if (violation === undefined) return { steps: [], lanes: [] };
    const { n, atUs, what: text, servers: nodes } = violation;
    return { steps: [{ n, atUs, kind: "violation", text, nodes, arrows: [], signs: [] }], lanes: nodes };
  }
}

function narratePassingRun(run: NarratedRun, whole: readonly TraceEvent[] | undefined): RunNarrative {
  if (whole !== undefined) return narrateWholeRun(run, whole, new Map());
  const wins = run.states.filter(({ isLeader }) => isLeader).slice(-ELECTIONS_MAX);
  return withFaults(run, new Outline(run, [...wins, run.events.at(-1)!]), new Faults(run));
}

/** @param whole the events of a short counterexample */
function narrateFailingRun(
  run: NarratedRun,
  runReport: RunReport,
  context: FoundCode,
  whole: readonly TraceEvent[] | undefined,
): RunNarrative {
  const blame = findBlame(run, runReport, context.site);
  const { violation, diagnosis, followsRequest, related, owed, end, cause = end, code = end } = blame;
  const waitFrom = whole && findFinalCheck(run)?.n;
  const wait = waitFrom ? selectEssentialEvents(run, blame).filter(({ n }) => n > waitFrom) : [];
  const { indexOf, ...narrative } = whole
    ? narrateWholeRun(
        run,
        [end, cause, code, ...whole, ...wait.slice(0, STEPS_MAX)],
        new Map("server" in end ? [] : [[end.n, quoteLaw(violation.what)]]),
      )
    : narrateSelectedEvents(run, blame, context);
  for (const [event, mark] of listMarks(runReport, blame)) Object.assign(narrative.steps[indexOf(event)] ?? {}, mark);
  const owing = owed && narrative.steps[indexOf(owed.event)];
  if (owing) owing.text += ` ${owed.remark}`;
  const hasLeads = followsRequest || related.length > 1 || narrative.steps.some(({ faults }) => faults);
  const isSparse = diagnosis === undefined || !hasLeads;
  return { ...narrative, isSparse, operations: buildOperationBars(run, violation) };
}

/** A failure's `origin` is the first rule of the protocol that was broken, or may have been. */
function findBlame(run: NarratedRun, runReport: RunReport, site: Site | undefined): Blame {
  const { diagnosis, failure } = runReport;
  const violation = runReport.run.violation!;
  const end = run.events[violation.n] ?? run.events.at(-1)!;
  const mistake = failure!.origin ?? failure!.otherMistake;
  const origin = mistake && run.events[mistake.n];
  // An `unmet` event only marks where the tester stopped waiting, so it doesn't show when things went wrong.
  const rule = origin?.kind === "unmet" ? undefined : origin;
  const followsRequest = shouldFollowRequest(run, runReport);
  return {
    violation,
    diagnosis,
    end,
    rule,
    cause: rule ?? (site && findSuspectEvent(run, site, end)),
    code: site && run.events[site.n],
    start: missesRate(runReport.run) ? findStartOfWait(run.events) : undefined,
    owed: findOwed(run, violation),
    followsRequest,
    related: findRelatedEvents(run, runReport, followsRequest && violation.frames.length === 0),
  };
}

type Mark = [TraceEvent, Partial<NarrativeStep>];

/**
 * Lists the special events: the cause or suspect, the one in which the code frame's line ran, and the violation. If two
 * fall on one step, the later mark overrides the earlier.
 */
function listMarks(runReport: RunReport, { violation, end, rule, cause, code }: Blame): Mark[] {
  const failure = runReport.failure!;
  const marks: Mark[] = [];
  // A thread may be stalled far from the mistake that the stall brings out.
  if (cause && (rule || !runReport.run.stalls))
    marks.push([cause, { kind: "suspect", nodes: "server" in cause ? [cause.server] : [] }]);
  const mistake = failure.origin ?? failure.otherMistake;
  if (rule && mistake)
    marks.push([rule, { n: rule.n, atUs: rule.atUs, kind: kindOfOrigin(failure), finding: `${mistake.what}.` }]);
  if (code) marks.push([code, { hasCode: true }]);
  const nodes = "server" in end ? [end.server] : violation.servers;
  const ending = { n: end.n, atUs: end.atUs, nodes, finding: failure.violation.what };
  return [...marks, [end, { ...ending, kind: "violation", ...(violation.debt && { isUnmet: true }) }]];
}

function kindOfOrigin({ origin }: Failure): NarrativeStep["kind"] {
  if (origin === undefined) return "mistake";
  return origin.isCertain ? "cause" : "suspect";
}

/**
 * Returns the event to suspect, judging by the code frame. If the frame marks a line, that is the frame's own event. An
 * unmarked frame has a suspect in only one case: no leader was elected, and the frame's server has since stepped down.
 * The suspect is then the event in which it stepped down.
 */
function findSuspectEvent(run: NarratedRun, { n, isUnmarked }: Site, end: TraceEvent): TraceEvent | undefined {
  const codeEvent = run.events.at(n);
  if (codeEvent === undefined || !isUnmarked) return codeEvent;
  const state = run.eventsOf("state", serverOf(codeEvent), n).at(-1);
  const hasNoLeader = end.kind === "unmet" && end.demand === "leader";
  return hasNoLeader && state && run.stateBefore(state.server, state)?.isLeader ? state : undefined;
}

type IndexedNarrative = RunNarrative & { indexOf: (event: TraceEvent) => number };

/** Adds events, the most important first, as long as the narrative fits on a screen. */
function narrateSelectedEvents(run: NarratedRun, blame: Blame, context: FoundCode): IndexedNarrative {
  const { end, cause, code } = blame;
  const request = blame.followsRequest ? new RequestNarrative(run, blame.violation, code) : undefined;
  const texts = collectTextOverrides(blame, request, context);
  let outline = new Outline(run, [end, cause ?? end, code ?? end], texts);
  const faults = new Faults(run);
  let narrative = withFaults(run, outline, faults);
  // Events whose turn has a step already may be added beyond `maxSteps`, because they add no step.
  const add = (events: readonly TraceEvent[], maxSteps: number): void => {
    if (narrative.steps.length >= maxSteps && outline.indexOf(events[0]) < 0) return;
    const longer = new Outline(run, [...outline.events, ...events], texts);
    const longerNarrative = withFaults(run, longer, faults);
    if (countScreenLines(longerNarrative.steps) <= SCREEN.lines) [outline, narrative] = [longer, longerNarrative];
  };
  // Unlike `add`, this skips an event that would say nothing new, or that is only part of a clerk's search for the
  // leader.
  const offer = (event: TraceEvent, maxSteps: number): void => {
    if (event.n < (blame.start?.n ?? 0)) return;
    if (narrative.steps.length < maxSteps && outline.wouldAddStep(event) && !request?.isDetour(event))
      add([event], maxSteps);
  };
  for (const { events } of request?.steps ?? []) add(events, STEPS_MAX);
  for (const event of selectEssentialEvents(run, blame)) offer(event, STEPS_MAX);
  for (const event of selectFillerEvents(run, blame)) offer(event, STEPS_MIN);
  return narrative;
}

/**
 * Whether the narrative should follow a client's request. If the replicas are known to be at fault, requests explain
 * little.
 */
function shouldFollowRequest({ events }: NarratedRun, { run, diagnosis }: RunReport): boolean {
  const isCertain = diagnosis?.broken[0] !== undefined && diagnosis.broken[0].isHint !== true;
  return !isCertain && events.some(isKind("invoke")) && !isAboutReplicas(events, run.violation!);
}

/**
 * Makes a step's sentence of a law's own text, which may be a fragment, and starts with its time if it is evidence. A
 * course can write its own laws, and they return only text.
 */
function quoteLaw(text: string | undefined): string | undefined {
  return text
    ?.replace(/^[\d.]+ s +/, "")
    .replace(/(?<!\.)$/, ".")
    .replace(/^[ta](?=he |n? )/, (first) => first.toUpperCase());
}

/** Returns the sentences that replace the narrator's, by event number. */
function collectTextOverrides(
  { violation, end, code }: Blame,
  request: RequestNarrative | undefined,
  { stuck, isLocked }: FoundCode,
): Map<number, string | undefined> {
  const texts = new Map(violation.evidenceAt?.map((n, i) => [n, quoteLaw(violation.evidence?.[i])]));
  // A law about a reply may notice it only at the server's next input, which has nothing to do with it.
  const isUnrelatedEvent = !("server" in end) || (request !== undefined && isTrigger(end));
  texts.set(end.n, isUnrelatedEvent ? quoteLaw(violation.what) : undefined);
  // Work from the least important step to the most important one, whose text then wins.
  for (const { turn, text } of request?.steps.toReversed() ?? [])
    for (const { n } of [turn.trigger, ...turn.effects]) texts.set(n, text);
  if (request !== undefined && isLocked && code !== undefined) texts.set(code.n, stuck?.[0]);
  return texts;
}

function countScreenLines(steps: readonly NarrativeStep[]): number {
  const lines = (text = ""): number => Math.ceil(text.length / SCREEN.columns);
  return steps.reduce((sum, { text, faults }) => sum + lines(text) + SCREEN.linesBetweenSteps + lines(faults?.text), 0);
}

function withFaults(run: NarratedRun, outline: Outline, faults: Faults): IndexedNarrative {
  const steps = outline.steps();
  const lanes = chooseLanes(run, steps);
  for (const [i, step] of steps.entries())
    step.faults = faults.between(outline.startOf(i - 1), outline.startOf(i), lanes);
  const textsWithout = (skipped: number): string[] => outline.steps(skipped).map(({ text }) => text);
  return { steps, lanes, textsWithout, indexOf: (event) => outline.indexOf(event) };
}

function chooseLanes(run: NarratedRun, steps: readonly NarrativeStep[]): NodeId[] {
  const acting = steps.flatMap(({ nodes, arrows }) => [...nodes, ...arrows.flatMap(({ from, to }) => [from, to])]);
  const end = run.events.at(-1)!;
  const blamed = end.kind === "unmet" ? end.servers.slice(0, LANES_MAX) : [];
  const all = run.servers <= LANES_MAX && run.run.facts.groups === undefined ? run.ids : [];
  return [...new Set([...all, ...acting, ...blamed])].sort((a, b) => a - b);
}

/** Crashes and restarts are steps like any other, and so is the final check, if there is one. */
function narrateWholeRun(
  run: NarratedRun,
  events: readonly TraceEvent[],
  texts: Map<number, string | undefined>,
): IndexedNarrative {
  const check = findFinalCheck(run);
  if (check) texts.set(check.n, describeFinalCheck(run));
  const outline = new Outline(run, check ? [...events, check] : events, texts, true);
  const steps = outline.steps();
  const opening = check ? `Until step ${outline.indexOf(check) + 1}, no` : "No";
  const hasPauses = run.events.slice(0, check?.n).some(isKind("pause"));
  const legend = `${opening} other message arrives${hasPauses ? ", and idle servers are paused" : ""}.`;
  return { steps, lanes: chooseLanes(run, steps), legend, indexOf: (event) => outline.indexOf(event) };
}
