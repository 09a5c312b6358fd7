/**
 * Turns the events that were chosen to explain a run into the numbered steps of its narrative. A step covers the
 * event's turn (one node's handling of one input), and the messages that triggered it.
 */
import { serverOf, type EventOf, type TraceEvent } from "../../engine/trace/event";
import { formatResult } from "../../engine/trace/operations";
import { formatBriefCall, formatBriefValue, sentenceOf } from "../../engine/trace/sentences";
import { isTrigger, partOf } from "../../engine/trace/turns";
import { isKind } from "../../explain/search-lists";
import { isUnprompted, type Action, type Passage } from "./actions";
import { buildDrawing } from "./drawing";
import { Narrator } from "./narrator";
import type { NarrativeStep } from "./step";
import { isArrival, type NarratedRun } from "./narrated-run";
import { isPlainWin } from "./elections";

/** The kinds of events that the tester causes. They are summarized between the steps, and get no step of their own. */
const FAULT_KINDS: readonly TraceEvent["kind"][] = ["crash", "pause", "resume", "boot", "kill"];

function callOf(event: TraceEvent): number | undefined {
  return "call" in event ? event.call : undefined;
}

/**
 * The steps for one choice of events. Events of the same turn share a step, and the steps are in the order of time. A
 * caller adds events by building a new outline.
 */
export class Outline {
  private readonly keyEvents: ReadonlySet<TraceEvent>;
  /** One for each step, in order. `start` begins the step's turn, and `event` is its most important event. */
  private readonly passages: (Passage & { start: TraceEvent; event: TraceEvent })[];

  /**
   * @param events the most important first
   * @param textOverrides the sentences that replace the narrator's, by event number
   * @param isWhole whether the steps tell a whole counterexample, with every apply and without its pauses
   */
  constructor(
    private readonly run: NarratedRun,
    readonly events: readonly TraceEvent[],
    private readonly textOverrides: ReadonlyMap<number, string | undefined> = new Map(),
    private readonly isWhole = false,
  ) {
    this.keyEvents = new Set(events);
    const turns = Map.groupBy([...this.keyEvents], (event) => this.startOfTurn(event));
    this.passages = [...turns]
      .sort(([a], [b]) => a.n - b.n)
      .map(([start, turnEvents]) => ({ start, event: turnEvents[0], ...this.buildPassage(start, turnEvents, turns) }));
  }

  /** Returns the index of the step that covers an event's turn, or -1. */
  indexOf(event: TraceEvent): number {
    return this.passages.findIndex(({ start }) => start === this.startOfTurn(event));
  }

  /** Returns the number of the event with which a step's turn begins, or 0 if there is no such step. */
  startOf(step: number): number {
    return this.passages[step]?.start.n ?? 0;
  }

  /** Whether an event would add a step that says something new. */
  wouldAddStep(event: TraceEvent): boolean {
    if (serverOf(event) < 0 || FAULT_KINDS.includes(event.kind) || this.indexOf(event) >= 0) return false;
    const causes = this.passages.flatMap(({ actions }) => actions.map(({ cause }) => cause));
    if (causes.includes(this.startOfTurn(event))) return false;
    // An arrow already shows where a punctual message came from.
    const isDrawn = (cause: TraceEvent): boolean => !this.run.isLate(cause) && this.run.sendingOf(cause) === event;
    return !causes.some(isDrawn);
  }

  /**
   * Writes the steps. A step's text is the caller's override, or else the operation that it completes, or else the
   * narrator's sentence, or else the description of a quiet turn. No text refers to the first `skipped` steps.
   */
  steps(skipped = 0): NarrativeStep[] {
    const { run, keyEvents } = this;
    const narrator = new Narrator(run, this.passages, keyEvents, skipped);
    return this.passages.map((part) => {
      const { event, actions } = part;
      const sentence =
        this.textOverrides.get(event.n) ??
        this.describeCompletedOperation(actions) ??
        (narrator.narrate(part) || this.describeQuietTurn(part.start));
      const nodes = actions.slice(-1).map(({ node }) => node);
      return {
        n: event.n,
        atUs: event.atUs,
        kind: "event",
        text: part.start.kind === "resume" && !this.isWhole ? `${sentenceOf(part.start, run)}. ${sentence}` : sentence,
        nodes,
        ...buildDrawing(run, actions, keyEvents),
      };
    });
  }

  /** An error belongs to the turn that it ends, and an input of a paused server to the turn in which it resumes. */
  private startOfTurn(event: TraceEvent): TraceEvent {
    const { run } = this;
    if (partOf(event) === "error") return run.between(serverOf(event), -1, event.n).findLast(isTrigger) ?? event;
    const turn = run.turnOf(event) ?? run.turns.find(({ waited }) => waited.some((input) => input === event));
    return turn?.trigger ?? event;
  }

  /**
   * Returns the actions of the step for the turn that begins with `start`.
   *
   * @param turnEvents the chosen events of that turn
   * @param starts the first events of all turns that get a step
   */
  private buildPassage(
    start: TraceEvent,
    turnEvents: readonly TraceEvent[],
    starts: ReadonlyMap<TraceEvent, unknown>,
  ): Passage {
    const { run } = this;
    if (!("server" in start)) {
      const node = start.kind === "step" && this.isWhole ? (start.slows ?? start.hastens) : undefined;
      return { kind: "plain", actions: node === undefined ? [] : [{ node, cause: start, effects: [] }] };
    }
    const answers = run.turnOf(start)?.effects.filter(isKind("answer")) ?? [];
    // A turn may send many requests and answer many clients. Most of that has nothing to do with the failure.
    const isRoutine = (effect: TraceEvent): boolean =>
      effect.kind === "answer" ? answers.length > 1 && effect.call !== callOf(start) : effect.kind === "send";
    const action = this.actionAt(start, (effect) => !isRoutine(effect) || turnEvents.includes(effect));
    const errors = turnEvents.filter((event) => event !== start && partOf(event) === "error");
    const errorActions = errors.map((cause) => ({ node: action.node, cause, effects: [] }));
    if (errors.length === 0 && isPlainWin(run, action)) return { kind: "election", actions: [action] };
    // If the turn handles a punctual reply, the step begins with the peer's handling of the request, unless that has a
    // step of its own.
    const answer = start.kind === "return" && !run.isLate(start) ? run.answerOf(start) : undefined;
    const request = answer && run.eventsOfCall("deliver", answer).findLast(({ n }) => n < answer.n);
    if (request === undefined || starts.has(request)) return { kind: "plain", actions: [action, ...errorActions] };
    const requestAction = this.actionAt(request, ({ kind }) => kind === "state" || (this.isWhole && kind !== "answer"));
    return {
      kind: "plain",
      actions: [{ ...requestAction, effects: [...requestAction.effects, answer!] }, action, ...errorActions],
    };
  }

  private actionAt(start: TraceEvent, isIncluded: (effect: TraceEvent) => boolean): Action {
    const { effects = [], waited = [] } = this.run.turnOf(start) ?? {};
    // If several messages waited for a paused server, the trace doesn't say which one caused what.
    const arrivals = waited.filter(isArrival);
    return {
      node: serverOf(start),
      cause: arrivals.length === 1 ? arrivals[0] : start,
      effects: effects.filter(isIncluded),
    };
  }

  /** If a clerk's operation returns in the last action, describes the whole call, since no step may show its start. */
  private describeCompletedOperation(actions: readonly Action[]): string | undefined {
    const { run } = this;
    const { cause, effects = [] } = actions.at(-1) ?? {};
    const ok = effects.find(isKind("ok"));
    const invoke = ok && run.eventsOf("invoke", ok.server, -1, ok.n).at(-1);
    if (invoke === undefined) return undefined;
    const result = formatResult(ok!);
    const outcome = result === undefined ? "completes" : `returns ${formatBriefValue(result)}`;
    const source = cause?.kind === "return" ? ` (via ${run.name(cause.from)})` : "";
    return `${run.name(invoke.server)}'s ${formatBriefCall(invoke)} ${outcome}${source}.`;
  }

  /** Describes a turn for which the narrator has no sentence. */
  private describeQuietTurn(start: TraceEvent): string {
    const { run } = this;
    if (!("server" in start)) return "The run ends.";
    const effects = run.turnOf(start)?.effects ?? [];
    const isSet = (arm: EventOf<"arm">): boolean => start.kind === "fire" && arm.timer === start.timer;
    const arm = run.eventsOf("arm", start.server, -1, start.n).findLast(isSet);
    const name = run.name(start.server);
    const isTimer = arm !== undefined && isUnprompted({ node: start.server, cause: start, effects });
    const opening = isTimer ? `${name}'s timer of ${Math.round(arm.delayUs / 1_000)} ms fires` : `${name} runs`;
    const sends = effects.filter(isKind("send"));
    if (sends.length === 0) return `${opening}, but it sends nothing.`;
    return `${opening}, and it sends its ${run.request(sends[0]).text} to ${run.names(sends.map(({ to }) => to))}.`;
  }
}
