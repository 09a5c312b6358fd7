/**
 * The timeline page's index of a run. It answers which turn an event belongs to, which messages are in flight, and
 * which server an event is about.
 *
 * A turn is a node's handling of one event, and is one row of the timeline. A `place` is an index into `events`. It
 * differs from the event's number `n` only if the page omits the beginning of a long run.
 */
import type { SourceLine } from "../../../explain/replay/ran-line";
import type { ObservedState } from "../../../explain/server-state";
import type { StateFact } from "../../../explain/picture";
import { EventDescriber } from "../../../engine/trace/event-describer";
import type { NodeId, TraceEvent } from "../../../engine/trace/event";
import { nodeOf, splitIntoSpans, type Span } from "../../../engine/trace/turns";
import type { DrawnMessage } from "../../cluster-view/messages";
import type { PlayerStep } from "../../cluster-view/player";
import { RunAnimation } from "../../cluster-view/run-animation";
import { IntervalIndex, type EventInterval } from "../../cluster-view/interval-index";
import { nodesIn } from "../../nodes";
import { AllFields } from "../all-fields";
import { collectBars, type Bar } from "../bars";
import { toPlayerSteps } from "../steps";
import type { TimelineData } from "../timeline-data";
import { WriteHistory } from "../write-history";

/** The selection in the timeline: an event's index, and optionally one of its messages. */
export interface TimelineSelection {
  place: number;
  message?: DrawnMessage;
  /** The line of code to scroll to. */
  line?: SourceLine;
}

export class PageRun {
  readonly events: readonly TraceEvent[];
  readonly servers: number;
  readonly turns: readonly Span[];
  /** For each event index, the index of its turn in `turns`. */
  readonly turnOf: Int32Array;
  readonly describer: EventDescriber;
  /** Knows the servers' states and the messages at each event. */
  readonly animation: RunAnimation;
  readonly fields: AllFields;
  readonly writes: WriteHistory;
  readonly bars: readonly Bar[];
  /** The servers, followed by the clerks. */
  readonly nodes: readonly NodeId[];
  /** The steps of the failure's narrative. */
  readonly steps: readonly PlayerStep[];
  /** The turns of the steps and of the failure's line, which are never folded. */
  readonly keyTurns: ReadonlySet<number>;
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
    this.bars = collectBars(this.events, (event) => this.turnOf[this.placeOf(event?.n ?? Infinity)]);
    this.nodes = nodesIn(this.events, this.servers);
  }

  /** Returns the source position at which an event printed or threw, such as `raft.ts:12:3`. */
  sourceAt(place: number): string | undefined {
    return this.data.sources?.[this.events[place].n];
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

  /** Returns a server's state as names and values. A replica knows a peer by its position in their group. */
  factsOf(state: ObservedState, id: NodeId): StateFact[] {
    const peers = this.animation.groups.last.find(({ servers }) => servers.includes(id))?.servers;
    return this.animation.picture.factsOf(state, (peer) => this.animation.name(peers?.[peer] ?? peer));
  }

  /** Returns the turn that contains the event at `place`. */
  turnAt(place: number): Span {
    return this.turns[this.turnOf[place]];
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

  /** Returns a message's short label, such as `heartbeat t1`. */
  label({ sent, end = sent }: DrawnMessage): string {
    return this.animation.descriptionOf(this.animation.flightAt(end)!).label;
  }
}
