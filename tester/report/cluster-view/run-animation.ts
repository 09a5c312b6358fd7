/**
 * The model behind the cluster view, the animated picture of a run. It grows as trace events are appended, and can give
 * the servers' states, the messages in flight, the timers and the cut links at any of them.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { groupsIn } from "../../engine/trace/groups";
import { nameOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { partOf } from "../../engine/trace/turns";
import { Configurations } from "../../engine/trace/configurations";
import { Majority } from "../../engine/trace/majority";
import { votersOf, type Voters } from "../../engine/trace/voters";
import type { Inspected } from "../../engine/trace/inspected";
import { pictureOf } from "../../explain/pictures";
import type { Gist, Picture } from "../../explain/picture";
import { AppliedLogs } from "./applied";
import { Changes } from "./changes";
import { ClientKinds } from "./client-kinds";
import { Cuts } from "./cuts";
import { MessageTracker, type DrawnMessage } from "./messages";
import { FLIGHT_MS, Pace } from "./pace";
import { StatesOverTime } from "./states";
import { IntervalIndex, type EventInterval } from "./interval-index";
import { RAFT_NUMBERS, type Numbers } from "../../engine/trace/numbers";

/** A message in flight. The event numbers in `message` are indices into the animation's events. */
export interface Flight extends EventInterval {
  key: number;
  message: DrawnMessage;
  /** The protocol's description of the message, cached on first use. */
  words?: { label: string; gist: Gist | undefined };
}

export interface AnimatedTimer extends EventInterval {
  server: NodeId;
  /** The timer's number in the trace. */
  timer: number;
  delayUs: number;
  dueUs: number;
}

/** A clerk's latest operation: the event index of its `invoke`, and that of its `ok` or of the clerk's crash. */
interface LatestOperation {
  invoked: number;
  returned?: number;
}

export interface AnimatedGroup {
  servers: readonly NodeId[];
  /** The group's name, or "" if the run has no groups. */
  name: string;
  /** The items that the group owns, if the test has assigned any. */
  owns?: readonly string[] | undefined;
  /** True if the group's servers run no replica, and so have no role, term or log. */
  isPlain?: true | undefined;
}

/** The events that don't change the picture by themselves. A period with only such events is idle. */
export const ROUTINE_KINDS = new Set("send deliver answer return noreply lose arm disarm fire save log".split(" "));
/** The tester's actions. Each gets `ACTION_MS` of screen time, so that the reader can see it. */
const ACTION_KINDS = new Set("fault crash pause resume start invoke".split(" "));
const ACTION_MS = 300;
/** The events that start or end a clerk's operation, and the events that show that some log has an entry. */
const OPERATION_KINDS = new Set(["invoke", "ok", "crash"]);
const ENTRY_KINDS = new Set(["start", "invoke", "apply"]);

/**
 * A run that the cluster view can play. A "place" is an index into its events, and equals the event's number unless
 * earlier events were omitted.
 */
export class RunAnimation {
  /** How this protocol's states and messages are read and labeled. */
  readonly picture: Picture;
  readonly numbers: Numbers;
  readonly events: TraceEvent[] = [];
  readonly pace = new Pace();
  readonly states: StatesOverTime;
  readonly flights = new IntervalIndex<Flight>();
  readonly timers = new IntervalIndex<AnimatedTimer>();
  readonly cuts = new Cuts();
  readonly applied: AppliedLogs;
  readonly kinds: ClientKinds;
  readonly groups: Changes<readonly AnimatedGroup[]>;
  /** The clerks that have started an operation. */
  readonly clerks = new Map<NodeId, Changes<LatestOperation | undefined>>();
  /** The indices of the events that aren't routine, in ascending order. */
  readonly notablePlaces: number[] = [];
  /** Whether any log has had an entry. Until then, the view hides the logs. */
  hasEntries = false;
  /** Whether any leader's nextIndex is known. */
  hasProgress = false;
  /**
   * Tracks which servers vote as the membership changes. The page's bundle doesn't include the protocols' voting rules,
   * so each server has one vote.
   */
  private voters: Voters | undefined;
  private readonly configurations = new Changes<Configurations | undefined>(undefined);
  readonly tracker = new MessageTracker();
  private readonly flightsByMessage = new Map<DrawnMessage, Flight>();
  private readonly flightsByEventIndex = new Map<number, Flight>();
  /** The messages that have been sent, and haven't arrived, been lost or been held back. */
  private readonly movingFlights = new Set<Flight>();
  private readonly runningTimers: Map<number, AnimatedTimer>[];

  constructor(
    protocol: string,
    readonly servers: number,
  ) {
    const all = Array.from({ length: servers }, (_, id) => id);
    this.picture = pictureOf(protocol);
    this.numbers = this.picture.numbers ?? RAFT_NUMBERS;
    this.states = new StatesOverTime(this.picture.servers(servers));
    this.applied = new AppliedLogs(servers);
    this.kinds = new ClientKinds(servers);
    this.groups = new Changes<readonly AnimatedGroup[]>([{ servers: all, name: "" }]);
    this.runningTimers = all.map(() => new Map<number, AnimatedTimer>());
  }

  static of(events: readonly TraceEvent[], states: readonly Inspected[] = []): RunAnimation {
    const [first] = events;
    if (first?.kind !== "run") throw new Error("a trace must begin with a run event");
    return new RunAnimation(first.protocol, first.servers).append(events, states);
  }

  /**
   * Adds events. `states` are readings of the nodes' fields, in order, each with the number `n` of the event after
   * which it was taken.
   */
  append(events: readonly TraceEvent[], states: readonly Inspected[] = []): this {
    let next = 0;
    for (const event of events) {
      const first = next;
      while (next < states.length && states[next].n <= event.n) next++;
      // Clerks are inspected too, but only servers have a state in the picture.
      const inspected = states.slice(first, next).filter(({ server }) => server < this.servers);
      this.record(event, inspected);
    }
    return this;
  }

  get last(): number {
    return this.events.length - 1;
  }

  readonly name = (node: NodeId): string => nameOf(node, this.servers);

  /** Returns the message that the event at index `place` sends, holds, delivers or loses. */
  flightAt(place: number): Flight | undefined {
    return this.flightsByEventIndex.get(place);
  }

  descriptionOf(flight: Flight): NonNullable<Flight["words"]> {
    const { picture } = this;
    return (flight.words ??= { label: picture.labelOf(flight.message), gist: picture.gistOf?.(flight.message) });
  }

  /**
   * Returns the index of the first event in the turn that contains `place`. A turn is one event at a node and its
   * effects.
   */
  turnStart(place: number): number {
    while (place > 0 && this.continuesTurn(place)) place--;
    return place;
  }

  /**
   * Returns the index of the last event in the turn that contains `place`. A server's state is known only between
   * turns.
   */
  turnEnd(place: number): number {
    while (place < this.last && this.continuesTurn(place + 1)) place++;
    return place;
  }

  private continuesTurn(place: number): boolean {
    const before = this.events[place - 1];
    const event = this.events[place];
    const isSameNode = "server" in before && "server" in event && before.server === event.server;
    return isSameNode && partOf(event) === "effect";
  }

  private record(event: TraceEvent, inspected: readonly Inspected[]): void {
    const place = this.events.push(event) - 1;
    this.setPace(event, "call" in event ? this.recordMessage(event, place) : undefined);
    this.kinds.take(event);
    this.recordVoters(event, place);
    if (event.kind === "fault") this.cuts.take(event, place);
    else if (event.kind === "run") this.setGroups(groupsIn(event), place);
    else if (event.kind === "step" && event.owns !== undefined) this.setGroups(this.groups.last, place, event.owns);
    else if ("server" in event && event.server < this.servers) this.recordServerEvent(event, place);
    else if ("server" in event && OPERATION_KINDS.has(event.kind)) this.recordClerkEvent(event, place);
    // `take` returns whether the event changed how a server looks.
    if (this.states.take(event, inspected) || !ROUTINE_KINDS.has(event.kind)) {
      this.notablePlaces.push(place);
      this.pace.markChange();
    }
    this.hasEntries ||= ENTRY_KINDS.has(event.kind);
    this.hasProgress ||= inspected.some(
      ({ server }) => this.picture.progressOf?.(this.states.at(place)[server], 0) !== undefined,
    );
  }

  /** Returns the configurations that may be in force in a group. The first is the committed one. */
  votersAt(place: number, group: readonly NodeId[]): Configurations {
    return this.configurations.at(place) ?? new Configurations([new Majority(group)]);
  }

  private recordVoters(event: TraceEvent, place: number): void {
    if (event.kind === "run") this.voters = votersOf(event);
    const before = this.voters?.possible;
    this.voters?.see(event);
    if (this.voters?.possible !== before) this.configurations.set(place, this.voters?.possible);
  }

  /** Assigns the latest event its screen time. `flight` is that event's message, if it has one. */
  private setPace({ kind, atUs }: TraceEvent, flight: Flight | undefined): void {
    const { pace } = this;
    // An event that ends a flight must wait until the message has crossed the screen. No other event waits for a
    // message.
    if (flight?.until !== this.last) return pace.add(atUs, ACTION_KINDS.has(kind) ? pace.endMs + ACTION_MS : 0);
    pace.add(atUs, (pace.ms[flight.from] ?? pace.endMs) + FLIGHT_MS);
    if (this.movingFlights.size === 0 && flight.message.part === "reply") pace.markQuiet();
  }

  private setGroups(groups: readonly AnimatedGroup[], place: number, owns?: EventOf<"step">["owns"]): void {
    if (groups.length === 0) return;
    const ownedBy = (name: string) => (Array.isArray(owns?.[name]) ? owns[name] : undefined);
    this.groups.set(
      place,
      groups.map((group) => ({ ...group, owns: ownedBy(group.name) })),
    );
  }

  private recordMessage(event: TraceEvent, place: number): Flight | undefined {
    const message = this.tracker.see({ ...event, n: place });
    if (message === undefined) return undefined;
    let flight = this.flightsByMessage.get(message);
    if (flight === undefined) {
      // A duplicate first appears in the trace when it arrives or is lost, so backdate the start of its flight.
      const from = message.end === undefined ? place : this.pace.placeAt(this.pace.endMs - FLIGHT_MS);
      flight = { key: place, message, from: Math.max(from, message.sent) };
      this.flights.add(flight, place);
      this.flightsByMessage.set(message, flight);
      this.movingFlights.add(flight);
    }
    flight.until = message.end;
    if ((message.end ?? message.held) !== undefined) this.movingFlights.delete(flight);
    this.flightsByEventIndex.set(place, flight);
    return flight;
  }

  private recordServerEvent(event: TraceEvent & { server: NodeId }, place: number): void {
    this.applied.take(event, place);
    const runningTimers = this.runningTimers[event.server];
    const stop = (timer: number): void => {
      const found = runningTimers.get(timer);
      if (found !== undefined) found.until = place;
      runningTimers.delete(timer);
    };
    if (event.kind === "crash" || event.kind === "boot") [...runningTimers.keys()].forEach(stop);
    if ("timer" in event) stop(event.timer);
    if (event.kind !== "arm") return;
    const { server, timer, delayUs, atUs } = event;
    const armed: AnimatedTimer = { server, timer, delayUs, dueUs: atUs + delayUs, from: place };
    runningTimers.set(timer, armed);
    this.timers.add(armed);
  }

  private recordClerkEvent({ kind, server }: TraceEvent & { server: NodeId }, place: number): void {
    const operations = getOrInsert(this.clerks, server, () => new Changes(undefined));
    if (kind === "invoke") operations.set(place, { invoked: place });
    else if (operations.last !== undefined) operations.set(place, { ...operations.last, returned: place });
  }
}
