/**
 * Collects a running cluster's activity as trace events, only for the live page to animate. The laws don't use these
 * events.
 */
import type { Effect, EventIn } from "../engine/runtime/mailbox";
import { brief } from "../engine/trace/brief";
import type { EventData, NodeId, TraceEvent } from "../engine/trace/event";
import { condense } from "../report/cluster-view/condense";
import { openEnvelope, type FromNode } from "./node-messages";

/**
 * This many of the latest events are always retained. An older event is retained only if it still affects what the page
 * shows.
 */
const RECENT_EVENTS = 2_000;
/** A message longer than this is shown without its fields, and a longer value is truncated. */
const MESSAGE_MAX = 20_000;
const VALUE_MAX = 200;

export class EventFeed {
  private events: TraceEvent[] = [];
  /** `count` is the number of the next event. No event whose number is `completeFrom` or higher has been dropped. */
  private count = 0;
  private completeFrom = 0;
  private readonly timers = new Map<NodeId, Set<number>>();

  constructor(private readonly nowUs: () => number) {}

  /**
   * Returns the events from number `n` on. If some of those were dropped, it returns all stored events and sets
   * `isAnew`.
   */
  since(n: number): { events: TraceEvent[]; isAnew: boolean; next: number } {
    const isAnew = n < this.completeFrom;
    const events = this.events.slice(isAnew ? 0 : this.events.length - (this.count - n));
    return { events, isAnew, next: this.count };
  }

  add(event: EventData): void {
    if (event.kind === "boot") this.timers.delete(event.server);
    this.events.push({ n: this.count++, atUs: this.nowUs(), ...event });
    if (this.count - this.completeFrom < 2 * RECENT_EVENTS) return;
    this.events = condense(this.events, RECENT_EVENTS);
    this.completeFrom = this.count - RECENT_EVENTS;
  }

  /** Adds an event whose RPC arguments or reply are still wrapped in an `Envelope`. */
  addEnveloped(event: EventData): void {
    const content = (text: string): string => (text.length > MESSAGE_MAX ? "{}" : openEnvelope(text).json);
    if (event.kind === "send") this.add({ ...event, args: content(event.args) });
    else if (event.kind === "answer") this.add({ ...event, reply: content(event.reply) });
    else this.add(event);
  }

  addInput(server: NodeId, event: EventIn): void {
    if (event[0] === "start") this.add({ kind: "start", server, command: brief(event[1], VALUE_MAX) });
    if (event[0] !== "operation") return;
    const [, operation, op, key, value] = event;
    this.add({
      kind: "invoke",
      server,
      operation,
      op,
      key: brief(key, VALUE_MAX),
      value: value && brief(value, VALUE_MAX),
    });
  }

  /** Adds the effects that a node reported, and the changes to its pending timers. */
  addOutput({ node: server, effects, timers }: FromNode): void {
    for (const effect of effects) {
      const event = eventOf(server, effect);
      if (event !== undefined) this.add(event);
    }
    if (timers === undefined) return;
    // `timers` lists all of the node's pending timers. Those that are new were armed, and those that are missing are
    // gone.
    const before = this.timers.get(server) ?? new Set();
    for (const [timer, delayUs] of timers) if (!before.delete(timer)) this.add({ kind: "arm", server, timer, delayUs });
    for (const timer of before) this.add({ kind: "disarm", server, timer });
    this.timers.set(server, new Set(timers.map(([timer]) => timer)));
  }
}

function eventOf(server: NodeId, effect: Effect): EventData | undefined {
  switch (effect[0]) {
    case "state":
      return { kind: "state", server, term: effect[1], isLeader: effect[2] };
    case "started":
      return { kind: "started", server, index: effect[1], term: effect[2], isLeader: effect[3] };
    case "apply":
      return { kind: "apply", server, index: effect[1], command: brief(effect[2], VALUE_MAX) };
    case "applySnapshot":
      return { kind: "applySnapshot", server, index: effect[1], term: effect[2], snapshot: "" };
    case "done":
      return {
        kind: "ok",
        server,
        operation: effect[1],
        value: typeof effect[2] === "string" ? brief(effect[2], VALUE_MAX) : undefined,
      };
    default:
      return undefined;
  }
}
