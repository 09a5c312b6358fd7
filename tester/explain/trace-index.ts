/**
 * A protocol-independent index of a trace, on which the diagnosis, the stories and the code on a page build. It has the
 * servers' turns (each the handling of one event), and the request and reply of each RPC.
 */
import { countBefore } from "../engine/trace/count-before";
import { nameIn, serverOf, type EventOf, type NodeId, type TraceEvent } from "../engine/trace/event";
import { isTurn, splitIntoTurns, type Turn } from "../engine/trace/turns";
import { isKind } from "./search-lists";

export type NodeEvent = TraceEvent & { server: NodeId };

export class TraceIndex {
  /** The trace's first event, which describes the run. */
  readonly run: EventOf<"run">;
  /** The number of servers, not counting clerks, and their IDs. */
  readonly servers: number;
  readonly ids: readonly NodeId[];
  readonly turns: readonly Turn[];
  /** The RPCs by call number. If a request arrived more than once, `answer` is the last reply. */
  readonly calls = new Map<number, { send: EventOf<"send">; answer?: EventOf<"answer"> }>();
  private readonly byNode: ReadonlyMap<NodeId, NodeEvent[]>;
  private readonly turnsByEvent: Turn[] = [];
  private eventsByCall: ReadonlyMap<number | undefined, TraceEvent[]> | undefined;

  constructor(
    readonly events: readonly TraceEvent[],
    readonly items: readonly (Turn | TraceEvent)[] = splitIntoTurns(events),
  ) {
    this.run = events[0] as EventOf<"run">;
    this.servers = this.run.servers;
    this.ids = [...Array(this.servers).keys()];
    this.turns = items.filter(isTurn);
    this.byNode = Map.groupBy(
      events.filter((event) => "server" in event),
      ({ server }) => server,
    );
    for (const turn of this.turns) for (const { n } of [turn.trigger, ...turn.effects]) this.turnsByEvent[n] = turn;
    for (const event of events) {
      if (event.kind === "send") this.calls.set(event.call, { send: event });
      if (event.kind === "answer" && this.calls.has(event.call)) this.calls.get(event.call)!.answer = event;
    }
  }

  readonly name = (node: NodeId): string => nameIn(this.run, node);

  /** Returns a node's events after event `from` and before event `to`. */
  between(node: NodeId, from = -1, to = Infinity): NodeEvent[] {
    const own = this.byNode.get(node) ?? [];
    return own.slice(countBefore(own, from + 1), countBefore(own, to));
  }

  /** Returns the events of one kind, of one node or else of all servers. */
  eventsOf<Kind extends NodeEvent["kind"]>(kind: Kind, node?: NodeId, from?: number, to?: number): EventOf<Kind>[] {
    const all =
      node === undefined ? this.events.filter((event) => serverOf(event) < this.servers) : this.between(node, from, to);
    return all.filter((event): event is EventOf<Kind> => event.kind === kind);
  }

  last(node: NodeId, ...kinds: NodeEvent["kind"][]): NodeEvent | undefined {
    return this.byNode.get(node)?.findLast(({ kind }) => kinds.includes(kind));
  }

  isPausedAtEnd(node: NodeId): boolean {
    return this.last(node, "pause", "resume", "crash")?.kind === "pause";
  }

  turnOf({ n }: Pick<TraceEvent, "n">): Turn | undefined {
    return this.turnsByEvent[n];
  }

  /** Returns an RPC's events of one kind. A duplicated request has several deliveries and answers. */
  eventsOfCall<Kind extends TraceEvent["kind"]>(kind: Kind, { call }: { call: number }): EventOf<Kind>[] {
    this.eventsByCall ??= Map.groupBy(this.events, (event) => ("call" in event ? event.call : undefined));
    return (this.eventsByCall.get(call) ?? []).filter((event): event is EventOf<Kind> => event.kind === kind);
  }

  /** If an event is the arrival of a request or a reply, returns the event that sent it. */
  sendingOf(arrival: TraceEvent | undefined): EventOf<"send" | "answer"> | undefined {
    if (arrival?.kind === "deliver") return this.calls.get(arrival.call)?.send;
    return arrival?.kind === "return" ? this.calls.get(arrival.call)?.answer : undefined;
  }
}

/** Facts and hints look only at this final part of a stuck run. */
export const RECENT_US = 2_000_000;
/** On slow links, a healthy cluster can take this long to reply to a request, or to deliver the next heartbeat. */
export const UNDER_WAY_US = 500_000;

/** Returns the last `state` event of each server that is up and claims to be leader. */
export function leadersAtEnd(events: readonly TraceEvent[]): EventOf<"state">[] {
  const leaders = new Map<NodeId, EventOf<"state">>();
  for (const event of events) {
    if (event.kind === "state" && event.isLeader) leaders.set(event.server, event);
    else if (event.kind === "state" || event.kind === "crash") leaders.delete(event.server);
  }
  return [...leaders.values()];
}

/** Returns the timers that are pending after these events of one node. */
export function pendingTimers(own: readonly TraceEvent[]): EventOf<"arm">[] {
  const pending = new Map<number, EventOf<"arm">>();
  for (const event of own) {
    if (event.kind === "boot") pending.clear();
    if (event.kind === "arm") pending.set(event.timer, event);
    if (event.kind === "disarm" || event.kind === "fire") pending.delete(event.timer);
  }
  return [...pending.values()];
}

/** Whether a server has applied an entry or a snapshot while it didn't lead. */
export function hasFollowerApplied(events: readonly TraceEvent[]): boolean {
  const leaders = new Set<NodeId>();
  return events.some((event) => {
    if (event.kind === "boot") leaders.delete(event.server);
    if (event.kind === "state") leaders[event.isLeader ? "add" : "delete"](event.server);
    return (event.kind === "apply" || event.kind === "applySnapshot") && !leaders.has(event.server);
  });
}

export interface ActivitySinceBoot {
  events: TraceEvent[];
  /** The last event that changed the server's term, role or up/down status. */
  change: EventOf<"boot" | "crash" | "state"> | undefined;
  /** The last index that the server applied, or 0. */
  applied: number;
}

/** Finds what a server did from its last boot to the end of a run. */
export function activityOfLastBoot(id: NodeId, run: TraceIndex): ActivitySinceBoot {
  const own = run.between(id);
  const events = own.slice(own.findLastIndex(isKind("boot")));
  const change = events.findLast(isKind("boot", "crash", "state"));
  const last = events.findLast(isKind("apply", "applySnapshot"));
  return { events, change, applied: last?.index ?? 0 };
}
