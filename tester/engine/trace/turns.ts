/** Splits a trace into turns. A turn is one input to a node, plus the effects that it caused. */
import { serverOf, type EventOf, type EventData, type NodeId, type TraceEvent } from "./event";
import { perMethod } from "./method-calls";

/**
 * How each kind of event relates to turns: a trigger starts a turn, an effect happens in it, and an error ends it
 * early.
 */
const PARTS = {
  boot: "trigger",
  deliver: "trigger",
  return: "trigger",
  noreply: "trigger",
  fire: "trigger",
  ...perMethod(() => "trigger"),
  invoke: "trigger",
  resume: "trigger",
  unstall: "trigger",
  stall: "effect",
  send: "effect",
  answer: "effect",
  arm: "effect",
  disarm: "effect",
  save: "effect",
  apply: "effect",
  applySnapshot: "effect",
  started: "effect",
  state: "effect",
  log: "effect",
  ok: "effect",
  throw: "error",
  overrun: "error",
  crash: "other",
  pause: "other",
  lose: "other",
  held: "other",
  run: "other",
  step: "other",
  fault: "other",
  unmet: "other",
  end: "other",
} as const satisfies { readonly [K in EventData["kind"]]: "trigger" | "effect" | "error" | "other" };

export function partOf({ kind }: TraceEvent): (typeof PARTS)[keyof typeof PARTS] {
  return PARTS[kind];
}

type KindsWith<Part> = { [K in keyof typeof PARTS]: (typeof PARTS)[K] extends Part ? K : never }[keyof typeof PARTS];

export type Trigger = EventOf<KindsWith<"trigger">>;

/**
 * One input to a server, with all of its effects. The trace doesn't show how the server's state changed between
 * effects.
 */
export interface Turn {
  server: NodeId;
  trigger: Trigger;
  effects: TraceEvent[];
  /**
   * For a `resume`, the inputs that arrived during the pause. The trace doesn't show which input caused which effect.
   */
  waited: Trigger[];
  /** True if a crash or the end of the run interrupted the turn, so later effects are unknown. */
  isCut: boolean;
}

export function isTrigger(event: TraceEvent): event is Trigger {
  return PARTS[event.kind] === "trigger";
}

export function isTurn(item: Turn | TraceEvent): item is Turn {
  return "trigger" in item;
}

/** Groups the events into turns of servers and clerks. Events outside any turn stay in the list, in order. */
export function splitIntoTurns(events: readonly TraceEvent[]): (Turn | TraceEvent)[] {
  const items: (Turn | TraceEvent)[] = [];
  const open = new Map<NodeId, Turn>();
  const paused = new Map<NodeId, Trigger[]>();
  for (const event of events) {
    const part = partOf(event);
    if (part === "trigger") {
      const newTurn = beginTurn(event as Trigger, paused);
      if (newTurn === undefined) continue;
      open.set(newTurn.server, newTurn);
      items.push(newTurn);
      continue;
    }
    const turn = open.get(serverOf(event));
    if (turn !== undefined && part === "effect") {
      turn.effects.push(event);
      continue;
    }
    items.push(event);
    if (turn !== undefined) turn.isCut ||= isInterruption(event);
    if (event.kind === "pause") paused.set(event.server, []);
    if (event.kind === "crash") for (const map of [open, paused]) map.delete(event.server);
  }
  const last = events.at(-1);
  for (const turn of open.values()) turn.isCut ||= isEndedBy(turn, last);
  return items;
}

function isInterruption(event: TraceEvent): boolean {
  return event.kind === "throw" || (event.kind === "crash" && event.cut > 0);
}

/**
 * Whether the run ended in the middle of this turn. A `state` event is a turn's last effect, so it shows that the turn
 * ended.
 */
function isEndedBy({ effects }: Turn, last: TraceEvent | undefined): boolean {
  return effects.length > 0 && effects.at(-1) === last && last?.kind !== "state";
}

/**
 * Returns the turn that `trigger` starts. If the server is paused, queues the trigger for the `resume` and returns
 * undefined.
 */
function beginTurn(trigger: Trigger, paused: Map<NodeId, Trigger[]>): Turn | undefined {
  const { server, kind } = trigger;
  const waited = paused.get(server);
  if (waited !== undefined && kind !== "resume" && kind !== "boot") {
    waited.push(trigger);
    return undefined;
  }
  if (waited !== undefined) paused.delete(server);
  return { server, trigger, effects: [], waited: waited ?? [], isCut: false };
}

/** A pseudo-node that represents the whole cluster. */
export const ALL: NodeId = -1;

/** Returns the node whose lane shows the event, or {@link ALL} for the tester's steps and faults. */
export function nodeOf(event: TraceEvent): NodeId {
  if ("server" in event) return event.server;
  return "to" in event ? event.to : ALL;
}

/** Consecutive events of one node at the same time. A diagram shows them as one row. */
export interface Span {
  node: NodeId;
  atUs: number;
  /** The indexes of the span's first and last events. */
  first: number;
  last: number;
}

/** Partitions the events into spans. A turn is one span, unless other nodes' events split it into several. */
export function splitIntoSpans(events: readonly TraceEvent[]): Span[] {
  const spans: Span[] = [];
  let current: Span | undefined;
  events.forEach((event, i) => {
    const node = nodeOf(event);
    const begins = !("server" in event) || isTrigger(event) || event.kind === "pause";
    const isAdjacent = current?.node === node && current.atUs === event.atUs && "server" in events[i - 1];
    if (current !== undefined && isAdjacent && !begins) current.last = i;
    else {
      current = { node, atUs: event.atUs, first: i, last: i };
      spans.push(current);
    }
  });
  return spans;
}
