/**
 * An indexed view of a finished run's trace, which goals (goal.ts) query to see whether a test reached them.
 * It never reads a message's contents, so the answers hold for any implementation.
 */
import { countBefore } from "../../engine/trace/count-before";
import type { Mark } from "../../engine/cluster/marks";
import { serverOf, type EventOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { isTurn, splitIntoTurns, type Turn } from "../../engine/trace/turns";
import { isTimerEvent, withoutIdleTurns, withoutTimers } from "../../engine/trace/timers";

/** What `getState` reported. */
export interface TermAndRole {
  term: number;
  isLeader: boolean;
}

/** A request or a reply that its receiver handled. A duplicate is a delivery of its own. */
export interface Delivery {
  from: NodeId;
  to: NodeId;
  /** The request of the RPC. */
  request: EventOf<"send">;
  sent: EventOf<"send" | "answer">;
  arrived: EventOf<"deliver" | "return">;
  /** The number of the event in which the receiver handled the message. For a paused receiver, that is its `resume`. */
  n: number;
  /** The sender's state at the end of the event in which it sent the message. */
  sender: TermAndRole;
  /** The receiver's state before it handled the message. */
  before: TermAndRole;
  /** The receiver's state after it handled the message. */
  after: TermAndRole;
}

/** A run's trace, with the queries that goals share. */
export interface RunView {
  readonly events: readonly TraceEvent[];
  /** The number of servers. Higher node numbers are clerks. */
  readonly servers: number;
  /** The steps that the scenario recorded with `reach` and `mark`. */
  readonly marks: readonly Mark[];
  /** The messages that were handled, in that order. */
  readonly deliveries: readonly Delivery[];
  /** Returns all events of a kind. */
  all<K extends TraceEvent["kind"]>(kind: K): readonly EventOf<K>[];
  /** Returns a node's events of a kind whose numbers are strictly between `after` and `before`. */
  between<K extends TraceEvent["kind"]>(kind: K, node: NodeId, after: number, before?: number): EventOf<K>[];
  /** Returns the last state that a server reported up to event `n`. A clerk is always in term 0. */
  stateAt(server: NodeId, n: number): TermAndRole;
}

const AT_BOOT: TermAndRole = { term: 0, isLeader: false };

/** Builds each index on first use. */
export class IndexedRun implements RunView {
  readonly servers: number;
  private readonly byKind = new Map<string, TraceEvent[]>();
  private readonly byNode = new Map<string, Map<NodeId, TraceEvent[]>>();
  private cachedDeliveries: Delivery[] | undefined;

  constructor(
    readonly events: readonly TraceEvent[],
    readonly marks: readonly Mark[] = [],
  ) {
    this.servers = (events[0] as EventOf<"run">).servers;
  }

  all<K extends TraceEvent["kind"]>(kind: K): readonly EventOf<K>[] {
    const found = this.byKind.get(kind) ?? this.candidatesFor(kind).filter((event) => event.kind === kind);
    this.byKind.set(kind, found);
    return found as EventOf<K>[];
  }

  between<K extends TraceEvent["kind"]>(kind: K, node: NodeId, after: number, before = Infinity): EventOf<K>[] {
    const nodeEvents = this.eventsOfNode(kind, node);
    return nodeEvents.slice(countUpTo(nodeEvents, after), countUpTo(nodeEvents, before - 1)) as EventOf<K>[];
  }

  stateAt(server: NodeId, n: number): TermAndRole {
    const states = this.eventsOfNode("state", server) as EventOf<"state">[];
    return states[countUpTo(states, n) - 1] ?? AT_BOOT;
  }

  get deliveries(): readonly Delivery[] {
    return (this.cachedDeliveries ??= collectDeliveries(this));
  }

  private candidatesFor(kind: TraceEvent["kind"]): readonly TraceEvent[] {
    return isTimerEvent({ kind }) ? this.events : withoutTimers(this.events);
  }

  private eventsOfNode(kind: TraceEvent["kind"], node: NodeId): TraceEvent[] {
    const groups = this.byNode.get(kind) ?? Map.groupBy(this.all(kind), serverOf);
    this.byNode.set(kind, groups);
    return groups.get(node) ?? [];
  }
}

/** Returns how many of the events have a number of at most `n`. */
function countUpTo(events: readonly TraceEvent[], n: number): number {
  return countBefore(events, n + 1);
}

/**
 * Pairs each handled message with its request and with the states of both ends. It reads the trace in turns: a turn is
 * one input to a node (`trigger`) and the `effects` that it caused. A turn that ends a pause also handles the inputs in
 * `waited`.
 */
function collectDeliveries(run: RunView): Delivery[] {
  type Origin = Pick<Delivery, "request" | "sent" | "sender">;
  const requests = new Map<number, Origin>();
  const replies = new Map<number, Origin>();
  const deliveries: Delivery[] = [];
  const receive = ({ server: to, trigger, waited }: Turn, after: TermAndRole): void => {
    for (const arrived of [trigger, ...waited]) {
      if (arrived.kind !== "deliver" && arrived.kind !== "return") continue;
      const origin = (arrived.kind === "deliver" ? requests : replies).get(arrived.call);
      if (origin === undefined) continue;
      const { request, sent, sender } = origin;
      const { n } = trigger;
      deliveries.push({ from: arrived.from, to, request, sent, arrived, n, sender, before: run.stateAt(to, n), after });
    }
  };
  for (const turn of splitIntoTurns(withoutIdleTurns(run.events)).filter(isTurn)) {
    const sender = run.stateAt(turn.server, (turn.effects.at(-1) ?? turn.trigger).n);
    receive(turn, sender);
    for (const sent of turn.effects) {
      if (sent.kind === "send") requests.set(sent.call, { request: sent, sent, sender });
      // The trace doesn't say which reply to a duplicated request returns, so assume the first.
      if (sent.kind === "answer" && requests.has(sent.call) && !replies.has(sent.call))
        replies.set(sent.call, { request: requests.get(sent.call)!.request, sent, sender });
    }
  }
  return deliveries;
}
