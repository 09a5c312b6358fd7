import type { Fact, Picture } from "../../../explain/picture";
import { pictureOf } from "../../../explain/pictures";
import type { ServerState } from "../../../explain/server-state";
import { methodName, nameOf, type NodeId, type TraceEvent } from "../../../engine/trace/event";
import { EventDescriber } from "../../../engine/trace/event-describer";
import { spansOf, type Span } from "../../../engine/trace/turns";
import type { ListedLine } from "../../branches/ran-line";
import { messagesOf, type Message } from "../../cluster-view/messages";
import { Film } from "../../cluster-view/film";
import type { StatesOverTime } from "../../cluster-view/states";
import { stepsOf } from "../steps";
import type { Mark, TimelineData } from "../timeline-data";
import { formatCall } from "../../../engine/trace/operations";

/** A message, and the turns in which it starts and ends. */
export interface Flight extends Message {
  fromTurn: number;
  /** If the message was still in flight at the end, this is the run's last turn. */
  toTurn: number;
}

/** A clerk's operation, from the turn in which it started to the turn in which it returned. */
export interface Operation {
  node: NodeId;
  fromTurn: number;
  toTurn: number;
  /** True if the operation never returned. */
  isOpen: boolean;
  label: string;
}

/** The number of turns in one bucket of {@link Run.flightsIn}. */
const BUCKET = 64;

/** A run, with the lookup tables that the page needs. A "place" is an index into `events`. */
export class Run {
  readonly events: readonly TraceEvent[];
  readonly servers: number;
  readonly turns: readonly Span[];
  /** The turn of each event, by index. */
  readonly turnOf: Int32Array;
  readonly flights: readonly Flight[];
  readonly picture: Picture;
  readonly describer: EventDescriber;
  readonly film: Film;
  readonly history: StatesOverTime;
  readonly operations: readonly Operation[];
  /** The servers, followed by the clerks. */
  readonly nodes: readonly NodeId[];
  readonly marks: readonly Mark[];
  readonly steps: ReturnType<typeof stepsOf>;
  /** The messages that start or end at each event index. */
  private readonly flightsAt = new Map<number, Flight[]>();
  private readonly buckets: Flight[][];
  private readonly labels = new Map<Flight, string>();

  constructor(private readonly data: TimelineData) {
    this.picture = pictureOf(data.protocol);
    this.events = data.events;
    this.servers = data.servers;
    this.marks = data.marks;
    this.steps = stepsOf(data);
    this.describer = new EventDescriber(this.events, this.servers, this.picture);
    this.turns = spansOf(this.events);
    this.turnOf = new Int32Array(this.events.length);
    this.turns.forEach(({ first, last }, turn) => this.turnOf.fill(turn, first, last + 1));
    this.flights = messagesOf(this.events).map((message) => this.flight(message));
    this.buckets = Array.from({ length: Math.ceil(this.turns.length / BUCKET) }, () => []);
    for (const flight of this.flights) this.file(flight);
    this.film = new Film(data.protocol, data.servers).append(data.events, data.states);
    this.history = this.film.states;
    this.operations = this.operationsOf();
    const most = this.events.reduce((max, event) => (event.kind === "boot" ? Math.max(max, event.server) : max), 0);
    this.nodes = Array.from({ length: Math.max(this.servers, most + 1) }, (_, node) => node);
  }

  /** Returns the source position at which an event printed or threw, such as `raft.ts:12:3`. */
  sourceAt(place: number): string | undefined {
    return this.data.sources?.[this.events[place].n];
  }

  /** Returns the lines that ran in the turn that contains `place`. */
  linesAt(place: number): ListedLine[] {
    const { listings } = this.data;
    return listings?.lists[listings.ofEvents[place]].map((position) => listings.lines[position]) ?? [];
  }

  /** Returns the index of event number `n`, or the nearest index if that event was omitted. */
  placeOf(n: number): number {
    return Math.min(this.events.length - 1, Math.max(0, n - this.data.omitted));
  }

  name(node: NodeId): string {
    return nameOf(node, this.servers);
  }

  /** Returns the heading above a node's lane: its group, or its kind of client. Returns "" if the run has neither. */
  sectionOf(node: NodeId): string {
    const { groups, kinds } = this.film;
    if (node < this.servers) return groups.last.find(({ servers }) => servers.includes(node))?.name ?? "";
    return kinds.of(node) ?? (groups.last[0].name === "" ? "" : "clerk");
  }

  /** Returns the known facts about a server. */
  factsOf(state: ServerState, id: NodeId): Fact[] {
    const peers = this.film.groups.last.find(({ servers }) => servers.includes(id))?.servers;
    return this.picture.factsOf(state, (peer) => this.name(peers?.[peer] ?? peer));
  }

  /** Returns the messages that start or end at event index `place`. */
  flightsOf(place: number): readonly Flight[] {
    return this.flightsAt.get(place) ?? [];
  }

  /** Returns the messages in flight between two turns, without duplicates. It may also include some nearby messages. */
  flightsIn(first: number, last: number): Flight[] {
    const from = Math.floor(first / BUCKET);
    const found: Flight[] = [];
    for (let bucket = from; bucket <= last / BUCKET && bucket < this.buckets.length; bucket++) {
      for (const flight of this.buckets[bucket]) {
        if (bucket === Math.max(from, Math.floor(flight.fromTurn / BUCKET))) found.push(flight);
      }
    }
    return found;
  }

  /** Returns a message's short label. */
  label(flight: Flight): string {
    let label = this.labels.get(flight);
    if (label === undefined) this.labels.set(flight, (label = this.picture.labelOf(flight)));
    return label;
  }

  /** Returns the sorted names of the RPC methods in the run. */
  methods(): string[] {
    return [...new Set(this.flights.map(({ method }) => methodName(method)))].sort();
  }

  private flight(message: Message): Flight {
    const toTurn = message.end === undefined ? this.turns.length - 1 : this.turnOf[this.placeOf(message.end)];
    const flight: Flight = { ...message, fromTurn: this.turnOf[this.placeOf(message.sent)], toTurn };
    for (const n of [message.sent, ...(message.end === undefined ? [] : [message.end])]) {
      const place = this.placeOf(n);
      this.flightsAt.set(place, [...(this.flightsAt.get(place) ?? []), flight]);
    }
    return flight;
  }

  private file(flight: Flight): void {
    const last = Math.floor(flight.toTurn / BUCKET);
    for (let bucket = Math.floor(flight.fromTurn / BUCKET); bucket <= last; bucket++) this.buckets[bucket].push(flight);
  }

  private operationsOf(): Operation[] {
    const open = new Map<number, Operation>();
    const found: Operation[] = [];
    this.events.forEach((event, place) => {
      if (event.kind === "invoke") {
        const [fromTurn, toTurn] = [this.turnOf[place], this.turns.length - 1];
        const made = { node: event.server, fromTurn, toTurn, isOpen: true, label: formatCall(event) };
        open.set(event.operation, made);
        found.push(made);
      } else if (event.kind === "ok") {
        const made = open.get(event.operation);
        if (made !== undefined) Object.assign(made, { toTurn: this.turnOf[place], isOpen: false });
      }
    });
    return found;
  }
}
