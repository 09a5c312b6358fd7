/**
 * The timeline page's model of a run: its events, its turns (a node's handling of one event), its messages and
 * operations, and the lookups between them.
 */
import type { ObservedState } from "../../../explain/server-state";
import type { StateFact } from "../../../explain/picture";
import { EventDescriber } from "../../../engine/trace/event-describer";
import { formatCall } from "../../../engine/trace/operations";
import { methodName, type NodeId, type TraceEvent } from "../../../engine/trace/event";
import { nodeOf, splitIntoSpans, type Span } from "../../../engine/trace/turns";
import { findStallSpans } from "../../../engine/trace/stalls";
import type { DrawnMessage } from "../../cluster-view/messages";
import { ROUTINE_KINDS, RunAnimation } from "../../cluster-view/run-animation";
import { IntervalIndex, type EventInterval } from "../../cluster-view/interval-index";
import { nodesIn } from "../../nodes";
import { AllFields } from "../all-fields";
import type { Fold } from "../folds";
import { toPlayerSteps } from "../steps";
import type { FileLine, TimelineData } from "../timeline-data";
import { WriteHistory } from "../write-history";

/** A clerk's operation or a thread's stall, from the turn in which it started to the turn in which it ended. */
export interface TimelineSpan {
  node: NodeId;
  fromTurn: number;
  toTurn: number;
  /** True if the operation never returned. */
  isOpen: boolean;
  label: string;
  /** For a stall, its column beside the lane, from 1. */
  column?: number;
}

/** The selection in the timeline: an event's index, and optionally one of its messages. */
export interface TimelineSelection {
  place: number;
  message?: DrawnMessage;
  /** The line of code to scroll to. */
  line?: FileLine;
}

/** The routine events that don't affect whether two turns look alike. */
const IGNORED_KINDS = new Set(["arm", "disarm", "fire", "noreply"]);

/** A run, with the lookup tables that the page needs. A "place" is an index into `events`. */
export class PageRun {
  readonly events: readonly TraceEvent[];
  readonly servers: number;
  readonly turns: readonly Span[];
  /** For each event index, the index of its turn in `turns`. */
  readonly turnOf: Int32Array;
  readonly describer: EventDescriber;
  readonly animation: RunAnimation;
  readonly fields: AllFields;
  readonly writes: WriteHistory;
  /** The clerks' operations, followed by the stalls (delays of one thread). */
  readonly operations: readonly TimelineSpan[];
  /** The servers, followed by the clerks. */
  readonly nodes: readonly NodeId[];
  readonly steps: ReturnType<typeof toPlayerSteps>;
  /** The turns of the steps and of the failure's line, which are never folded. */
  private readonly keyTurns: ReadonlySet<number>;
  /** The messages, by the turns during which they are in flight. */
  private readonly flights = new IntervalIndex<EventInterval & { message: DrawnMessage }>();

  constructor(readonly data: TimelineData) {
    this.animation = new RunAnimation(data.protocol, data.servers).append(data.events, data.states);
    this.events = data.events;
    this.servers = data.servers;
    this.steps = toPlayerSteps(data);
    this.describer = new EventDescriber(this.events, this.servers, this.animation.numbers);
    this.turns = splitIntoSpans(this.events);
    this.turnOf = new Int32Array(this.events.length);
    this.turns.forEach(({ first, last }, turn) => this.turnOf.fill(turn, first, last + 1));
    for (const message of this.animation.tracker.messages.toSorted((a, b) => a.sent - b.sent)) {
      const [from, to] = this.turnsOf(message);
      this.flights.add({ from, until: to + 1, message });
    }
    this.fields = new AllFields(data.events, data.states, data.replicaClass);
    this.writes = new WriteHistory(data, this.fields);
    const keyEvents = [...data.steps, ...(data.listings?.site === undefined ? [] : [data.listings.site])];
    this.keyTurns = new Set(keyEvents.map(({ n }) => this.turnOf[this.placeOf(n)]));
    this.operations = [...this.collectOperations(), ...this.collectStalls()];
    this.nodes = nodesIn(this.events, this.servers);
  }

  /** Returns the source position at which an event printed or threw, such as `raft.ts:12:3`. */
  sourceAt(place: number): string | undefined {
    return this.data.sources?.[this.events[place].n];
  }

  /**
   * Returns a text that is equal for turns that look alike, so that repeats can be folded. It is undefined for a turn
   * that must never be folded, and "" for one with only ignored events.
   */
  signatureOfTurn(turn: number): string | undefined {
    const { node, first, last } = this.turns[turn];
    const events = this.events.slice(first, last + 1);
    if (this.keyTurns.has(turn) || events.some(({ kind }) => !ROUTINE_KINDS.has(kind))) return undefined;
    const signatures = events.flatMap(({ kind }, i) =>
      IGNORED_KINDS.has(kind) ? [] : this.signatureOfEvent(first + i),
    );
    const state = this.animation.states.at(last).at(node);
    return signatures.length === 0 ? "" : [node, state?.role.value, state?.commitIndex.value, ...signatures].join();
  }

  private signatureOfEvent(place: number): string {
    const event = this.events[place];
    const message = this.messageAt(place);
    if (message !== undefined) return `${event.kind} ${message.from} ${message.to} ${this.label(message)}`;
    // Prints that differ only in a time or a counter are alike.
    if (event.kind === "log") return event.text.replace(/\d+/g, "");
    return event.kind === "save" ? `save ${event.sizeBytes}` : event.kind;
  }

  /** Counts the messages of a fold, starting with the most frequent: `200 × heartbeat t1, 100 × refused t1`. */
  summarizeMessagesIn({ first, last }: Fold): string {
    const sent = this.messagesIn(first, last).filter((each) => this.turnsOf(each)[0] >= first);
    return [...Map.groupBy(sent, (message) => this.label(message))]
      .sort(([, a], [, b]) => b.length - a.length)
      .map(([label, { length }]) => `${length} × ${label}`)
      .join(", ");
  }

  /** Returns the index of event number `n`, or the nearest index if that event was omitted. */
  placeOf(n: number): number {
    return Math.min(this.events.length - 1, Math.max(0, n - this.data.omitted));
  }

  /**
   * Returns the server that the event at `place` is about. For a client, that is the one that it last heard from or
   * wrote to. For the tester, it is the first that the failure names.
   */
  serverAt(place: number): NodeId {
    const event = this.events[place];
    const node = event.kind === "unmet" ? (event.servers.at(0) ?? 0) : nodeOf(event);
    if (node < this.servers) return Math.max(0, node);
    for (let at = place; at >= 0; at--) {
      const each = this.events[at];
      if (each.kind === "return" && each.server === node) return each.from;
      if (each.kind === "send" && each.server === node) return each.to;
    }
    return 0;
  }

  /** Returns the heading above a node's lane: its group, or its kind of client. Returns "" if the run has neither. */
  sectionOf(node: NodeId): string {
    const { groups, kinds } = this.animation;
    if (node < this.servers) return groups.last.find(({ servers }) => servers.includes(node))?.name ?? "";
    return kinds.of(node) ?? (groups.last[0].name === "" ? "" : "clerk");
  }

  factsOf(state: ObservedState, id: NodeId): StateFact[] {
    const peers = this.animation.groups.last.find(({ servers }) => servers.includes(id))?.servers;
    return this.animation.picture.factsOf(state, (peer) => this.animation.name(peers?.[peer] ?? peer));
  }

  /** Returns the message that the event at index `place` sends, holds, delivers or loses. */
  messageAt(place: number): DrawnMessage | undefined {
    return this.animation.flightAt(place)?.message;
  }

  /** Returns the messages that are in flight during any turn from `first` to `last`. */
  messagesIn(first: number, last: number): DrawnMessage[] {
    return this.flights.at(first, last).map(({ message }) => message);
  }

  /**
   * Returns the turns in which a message starts and ends. A message that is still in flight ends in the run's last
   * turn.
   */
  turnsOf({ sent, end = this.events.length - 1 }: DrawnMessage): [from: number, to: number] {
    return [this.turnOf[sent], this.turnOf[end]];
  }

  label({ sent, end = sent }: DrawnMessage): string {
    return this.animation.descriptionOf(this.animation.flightAt(end)!).label;
  }

  methods(): string[] {
    return [...new Set(this.animation.tracker.messages.map(({ method }) => methodName(method)))].sort();
  }

  private collectStalls(): TimelineSpan[] {
    const found: TimelineSpan[] = [];
    for (const { stall, end } of findStallSpans(this.events)) {
      const [fromTurn, toTurn] = [stall.n, end?.n ?? Infinity].map((n) => this.turnOf[this.placeOf(n)]);
      const beside = found.filter((each) => each.node === stall.server && each.toTurn >= fromTurn);
      let column = 1;
      while (beside.some((each) => each.column === column)) column++;
      const label = `‖ ${stall.place.split("/").at(-1)}`;
      found.push({ node: stall.server, fromTurn, toTurn, isOpen: end?.kind !== "unstall", label, column });
    }
    return found;
  }

  private collectOperations(): TimelineSpan[] {
    const spans = new Map<number, TimelineSpan>();
    this.events.forEach((event, place) => {
      if (event.kind === "invoke") {
        const fromTurn = this.turnOf[place];
        const toTurn = this.turns.length - 1;
        spans.set(event.operation, { node: event.server, fromTurn, toTurn, isOpen: true, label: formatCall(event) });
      } else if (event.kind === "ok") {
        const span = spans.get(event.operation);
        if (span !== undefined) Object.assign(span, { toTurn: this.turnOf[place], isOpen: false });
      }
    });
    return [...spans.values()];
  }
}
