/** A run as the cluster view plays it. It grows as events are appended, and it can be asked about any of them. */
import { nameOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { groupsIn } from "../../engine/trace/groups";
import { rangesOf } from "../../engine/trace/ranges";
import type { Inspected } from "../../engine/trace/inspected";
import { partOf } from "../../engine/trace/turns";
import type { Gist, Picture } from "../../explain/picture";
import { pictureOf } from "../../explain/pictures";
import { AppliedLogs } from "./applied";
import { Changes } from "./changes";
import { Cuts } from "./cuts";
import { MessageTracker, type Message } from "./messages";
import { FLIGHT_MS, Pace } from "./pace";
import { StatesOverTime } from "./states";
import { Stretches, type Stretch } from "./stretches";

/** A message on its way. The numbers of events in `message` are places. */
export interface Flight extends Stretch {
  /** Unique in a film. */
  key: number;
  message: Message;
  /** In the protocol's words, once somebody has asked. */
  words?: { label: string; gist: Gist | undefined };
}

/** A timer that a server has set. */
export interface Timer extends Stretch {
  server: NodeId;
  /** Its number in the trace. */
  timer: number;
  delayUs: number;
  dueUs: number;
}

/** A clerk's latest operation: the places of its `invoke`, and of its `ok` or its crash. */
interface Operation {
  invoked: number;
  returned?: number;
}

/** Servers that form one ring. */
export interface Group {
  servers: readonly NodeId[];
  /** "" if the run has no groups. */
  name: string;
  /** A few words below the ring, or "". */
  caption: string;
  /** Its servers have no replica: no role, no term and no log. */
  isPlain?: true | undefined;
}

/** Events that change nothing by themselves. A stretch with only these is idle. */
const ROUTINE = new Set("send deliver answer return noreply lose arm disarm fire save log".split(" "));
/** What the tester does gets so much time to be seen. */
const DEEDS = new Set("fault crash pause resume start invoke".split(" "));
const DEED_MS = 300;
/** The events that begin or end a clerk's operation, and those that show that there are entries. */
const OF_OPERATIONS = new Set(["invoke", "ok", "crash"]);
const OF_ENTRIES = new Set(["start", "invoke", "apply"]);

/** `G1 owns 0-3, 7` */
function captionOf(name: string, owned: readonly string[] | undefined): string {
  if (!Array.isArray(owned)) return name;
  const parts = owned.every((each: string) => /^\d+$/.test(each))
    ? rangesOf(owned.map(Number)).map((range) => range.join("-"))
    : owned;
  return `${name} owns ${parts.join(", ") || "nothing"}`;
}

/** A place is a position among the film's events. It equals the event's number unless events were left out. */
export class Film {
  readonly picture: Picture;
  readonly events: TraceEvent[] = [];
  readonly pace = new Pace();
  readonly states: StatesOverTime;
  readonly flights = new Stretches<Flight>();
  readonly timers = new Stretches<Timer>();
  readonly cuts = new Cuts();
  readonly applied: AppliedLogs;
  readonly groups: Changes<readonly Group[]>;
  /** The clerks that have been asked for something. */
  readonly clerks = new Map<NodeId, Changes<Operation | undefined>>();
  /** The places of the events that aren't routine, ascending. */
  readonly news: number[] = [];
  /** Whether any log has had an entry. Until then the view leaves the logs out. */
  hasEntries = false;
  /** Whether a leader has told how far it thinks that the others are. */
  hasProgress = false;
  private readonly tracker = new MessageTracker();
  private readonly flightOf = new Map<Message, Flight>();
  private readonly flightsAt = new Map<number, Flight>();
  private readonly travelling = new Set<Flight>();
  private readonly running: Map<number, Timer>[];

  constructor(
    protocol: string,
    readonly servers: number,
  ) {
    const all = Array.from({ length: servers }, (_, id) => id);
    this.picture = pictureOf(protocol);
    this.states = new StatesOverTime(this.picture.servers(servers));
    this.applied = new AppliedLogs(servers);
    this.groups = new Changes<readonly Group[]>([{ servers: all, name: "", caption: "" }]);
    this.running = all.map(() => new Map<number, Timer>());
  }

  /** The film of a trace that begins with its `run` event. */
  static of(events: readonly TraceEvent[], states: readonly Inspected[] = []): Film {
    const [first] = events;
    if (first?.kind !== "run") throw new Error("a trace begins with its run event");
    return new Film(first.protocol, first.servers).append(events, states);
  }

  /** Adds the next events, and what the servers remembered after them. */
  append(events: readonly TraceEvent[], states: readonly Inspected[] = []): this {
    let next = 0;
    for (const event of events) {
      const first = next;
      while (next < states.length && states[next].n <= event.n) next++;
      // Clerks are inspected too, but only servers have a state in the picture.
      const told = states.slice(first, next).filter(({ server }) => server < this.servers);
      this.take(event, told);
    }
    return this;
  }

  /** The place of the last event; -1 in an empty film. */
  get last(): number {
    return this.events.length - 1;
  }

  readonly name = (node: NodeId): string => nameOf(node, this.servers);

  /** The message that the event at a place sends, holds or ends. */
  flightAt(place: number): Flight | undefined {
    return this.flightsAt.get(place);
  }

  wordsOf(flight: Flight): NonNullable<Flight["words"]> {
    const { picture } = this;
    return (flight.words ??= { label: picture.labelOf(flight.message), gist: picture.gistOf?.(flight.message) });
  }

  /** The first place of the turn that a place lies in. */
  turnStart(place: number): number {
    while (place > 0 && this.continuesTurn(place)) place--;
    return place;
  }

  /** The last place of that turn. A server's state is only known between turns. */
  turnEnd(place: number): number {
    while (place < this.last && this.continuesTurn(place + 1)) place++;
    return place;
  }

  private continuesTurn(place: number): boolean {
    const [before, event] = [this.events[place - 1], this.events[place]];
    const isSameNode = "server" in before && "server" in event && before.server === event.server;
    return isSameNode && partOf(event) === "effect";
  }

  private take(event: TraceEvent, told: readonly Inspected[]): void {
    const place = this.events.push(event) - 1;
    this.setPace(event, "call" in event ? this.takeMessage(event, place) : undefined);
    if (event.kind === "fault") this.cuts.take(event, place);
    else if (event.kind === "run" || event.kind === "step") this.takeGroups(event, place);
    else if ("server" in event && event.server < this.servers) this.takeOfServer(event, place);
    else if ("server" in event && OF_OPERATIONS.has(event.kind)) this.takeOfClerk(event, place);
    if (this.states.take(event, told) || !ROUTINE.has(event.kind)) {
      this.news.push(place);
      this.pace.markNews();
    }
    this.hasEntries ||= OF_ENTRIES.has(event.kind);
    this.hasProgress ||= told.some(
      ({ server }) => this.picture.progressOf?.(this.states.at(place)[server], 0) !== undefined,
    );
  }

  /** Gives the latest event its screen time. `flight` is the message that it sends, holds or ends. */
  private setPace({ kind, atUs }: TraceEvent, flight: Flight | undefined): void {
    const { pace } = this;
    if (flight?.until !== this.last) return pace.add(atUs, DEEDS.has(kind) ? pace.endMs + DEED_MS : 0);
    pace.add(atUs, (pace.ms[flight.from] ?? pace.endMs) + FLIGHT_MS);
    if (this.travelling.size === 0 && flight.message.part === "reply") pace.markRest();
  }

  private takeGroups(event: EventOf<"run" | "step">, place: number): void {
    const groups = event.kind === "run" ? groupsIn(event) : this.groups.last;
    const owns = event.kind === "run" ? undefined : event.owns;
    if (groups.length === 0 || (event.kind === "step" && owns === undefined)) return;
    this.groups.set(
      place,
      groups.map((group) => ({ ...group, caption: captionOf(group.name, owns?.[group.name]) })),
    );
  }

  private takeMessage(event: TraceEvent, place: number): Flight | undefined {
    const message = this.tracker.see({ ...event, n: place });
    if (message === undefined) return undefined;
    let flight = this.flightOf.get(message);
    if (flight === undefined) {
      // The trace first mentions a duplicate when it ends.
      const from = message.end === undefined ? place : this.pace.placeAt(this.pace.endMs - FLIGHT_MS);
      flight = { key: place, message, from: Math.max(from, message.sent) };
      this.flights.add(flight, place);
      this.flightOf.set(message, flight);
      this.travelling.add(flight);
    }
    flight.until = message.end;
    if ((message.end ?? message.held) !== undefined) this.travelling.delete(flight);
    this.flightsAt.set(place, flight);
    return flight;
  }

  private takeOfServer(event: TraceEvent & { server: NodeId }, place: number): void {
    this.applied.take(event, place);
    const running = this.running[event.server];
    const stop = (timer: number): void => {
      const found = running.get(timer);
      if (found !== undefined) found.until = place;
      running.delete(timer);
    };
    if (event.kind === "crash" || event.kind === "boot") [...running.keys()].forEach(stop);
    if ("timer" in event) stop(event.timer);
    if (event.kind !== "arm") return;
    const { server, timer, delayUs, atUs } = event;
    const made: Timer = { server, timer, delayUs, dueUs: atUs + delayUs, from: place };
    running.set(timer, made);
    this.timers.add(made);
  }

  private takeOfClerk({ kind, server }: TraceEvent & { server: NodeId }, place: number): void {
    const operations = this.clerks.get(server) ?? new Changes<Operation | undefined>(undefined);
    this.clerks.set(server, operations);
    if (kind === "invoke") operations.set(place, { invoked: place });
    else if (operations.last !== undefined) operations.set(place, { ...operations.last, returned: place });
  }
}
