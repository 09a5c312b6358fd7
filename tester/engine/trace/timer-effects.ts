/**
 * Classifies the turns that a node takes on its own, such as when a timer fires, and their effects. The code that
 * records a counterexample's timer steps (steps.ts) and the code that plays them both use it, so that they agree.
 */
import { methodName, type TraceEvent } from "./event";
import type { TimerStep } from "./steps";
import type { Trigger } from "./turns";

const EFFECTS: Readonly<Partial<Record<TraceEvent["kind"], TimerStep["until"]>>> = {
  send: "send",
  answer: "answer",
  apply: "apply",
  applySnapshot: "apply",
  save: "save",
  ok: "ok",
  state: "state",
  stall: "stall",
  throw: "error",
  overrun: "error",
};

/**
 * Whether a turn (a node's handling of one input) begins without input from another node: a timer fires, or the node
 * resumes. The network never holds a node's messages to itself, so those count too.
 */
export function isSpontaneous(trigger: Trigger): boolean {
  if (trigger.kind === "deliver" || trigger.kind === "return") return trigger.from === trigger.server;
  return trigger.kind === "fire" || trigger.kind === "resume";
}

export function effectOf(event: TraceEvent): TimerStep["until"] | undefined {
  return EFFECTS[event.kind];
}

/** Whether this event is the effect that the timer step waits for. */
export function isAwaitedBy({ until, method, peer }: TimerStep, event: TraceEvent): boolean {
  if (effectOf(event) !== until) return false;
  return event.kind !== "send" || (methodName(event.method) === method && event.to === (peer ?? event.to));
}
