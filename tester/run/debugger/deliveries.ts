/**
 * Lets the debugger pause at a chosen trace event. A first run records each delivery of an input to a node, so that the
 * event can be mapped to a delivery's number. A second run then arms a breakpoint during that delivery.
 */
import type { Effect, EventIn, Mailbox } from "../../engine/runtime/mailbox";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import { perMethod } from "../../engine/trace/method-calls";
import type { Trace } from "../../engine/trace/trace";
import { isTrigger, type Trigger } from "../../engine/trace/turns";
import type { MailboxWrapper } from "../run-options";

/** An event as delivered to a node: its code receives an input and runs, and its actions are recorded. */
export interface DeliveredEvent {
  /** The position among the run's deliveries, starting at 1. */
  number: number;
  node: NodeId;
  atUs: number;
  /** The number of the trace event that records the input, if there is one. */
  cause: number | undefined;
  /** The first trace event that records the node's actions. The actions continue up to the next delivery's `from`. */
  from: number;
}

/** Maps the kind of a trace event to the kind of input that the node's mailbox receives. */
const INPUT_KINDS: Readonly<Record<Trigger["kind"], EventIn[0] | undefined>> = {
  // `resume` isn't an input. The inputs that were queued during the pause are delivered under their own kinds.
  resume: undefined,
  boot: "boot",
  deliver: "request",
  return: "reply",
  noreply: "noreply",
  fire: "fire",
  unstall: "unstall",
  invoke: "operation",
  ...perMethod((name) => name),
};

function inputKindOf(event: TraceEvent): EventIn[0] | undefined {
  return isTrigger(event) ? INPUT_KINDS[event.kind] : undefined;
}

/** An input that the trace records but that hasn't been delivered yet. A paused node gets its messages later. */
interface PendingInput {
  n: number;
  node: NodeId;
  inputKind: EventIn[0];
}

/** Wraps a realm's mailbox, with callbacks before and after each event. */
function watchMailbox(
  realm: Mailbox,
  trace: Trace,
  onBefore: (node: NodeId, event: EventIn, atUs: number) => void,
  onAfter?: () => void,
): Mailbox {
  let node: NodeId | undefined;
  return {
    deliver(nowUs: number, event: EventIn): void {
      node ??= lastBootedNode(trace);
      if (event[0] !== "slow" && event[0] !== "luck") onBefore(node, event, nowUs);
      realm.deliver(nowUs, event);
    },
    collect(): Effect[] {
      onAfter?.();
      return realm.collect();
    },
  };
}

/** Returns the node that has just booted. A realm's first event is its boot, which is the last event in the trace. */
function lastBootedNode({ events }: Trace): NodeId {
  const last = events.at(-1);
  if (last?.kind !== "boot") throw new Error("a realm's first event isn't its boot");
  return last.server;
}

/** Records every event that is delivered to the nodes of a run. */
export class Deliveries {
  readonly all: DeliveredEvent[] = [];
  private readonly waiting: PendingInput[] = [];
  private scannedCount = 0;

  readonly wrapMailbox: MailboxWrapper = (realm, trace) =>
    watchMailbox(realm, trace, (node, [inputKind], atUs) => this.recordDelivery(node, inputKind, atUs, trace));

  private recordDelivery(node: NodeId, inputKind: string, atUs: number, { events }: Trace): void {
    for (; this.scannedCount < events.length; this.scannedCount++) this.trackPendingInput(events[this.scannedCount]);
    const found = this.waiting.findIndex((each) => each.node === node && each.inputKind === inputKind);
    const cause = found < 0 ? undefined : this.waiting.splice(found, 1)[0].n;
    this.all.push({ number: this.all.length + 1, node, atUs, cause, from: events.length });
  }

  private trackPendingInput(event: TraceEvent): void {
    const inputKind = inputKindOf(event);
    if (inputKind !== undefined && "server" in event) this.waiting.push({ n: event.n, node: event.server, inputKind });
    if (event.kind !== "crash") return;
    const others = this.waiting.filter(({ node }) => node !== event.server);
    this.waiting.splice(0, Infinity, ...others);
  }
}

/**
 * Returns the delivery that produced trace event `n`. If no node produced the event, returns the next delivery, or the
 * previous delivery if the event is an unmet demand or the run has no more deliveries.
 */
export function findDelivery(
  n: number,
  events: readonly TraceEvent[],
  deliveries: readonly DeliveredEvent[],
): DeliveredEvent {
  const event = events[n];
  const before = deliveries.findLast(({ from }) => from <= n);
  const own = deliveries.find(({ cause }) => cause === n) ?? (isEffectOf(event, before) ? before : undefined);
  const next = event.kind === "unmet" ? before : deliveries.find(({ from }) => from > n);
  return own ?? next ?? deliveries.at(-1)!;
}

function isEffectOf(event: TraceEvent, delivery: DeliveredEvent | undefined): boolean {
  return inputKindOf(event) === undefined && "server" in event && event.server === delivery?.node;
}

export interface BreakpointSwitch {
  arm(): void;
  disarm(): void;
}

/** Arms `stop` for the delivery with this number. */
export function pauseAtDelivery(number: number, stop: BreakpointSwitch): MailboxWrapper {
  let deliveryCount = 0;
  return (realm, trace) =>
    watchMailbox(
      realm,
      trace,
      () => {
        if (++deliveryCount === number) stop.arm();
      },
      () => {
        if (deliveryCount === number) stop.disarm();
      },
    );
}
