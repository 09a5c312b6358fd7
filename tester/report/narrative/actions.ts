/** The unit of a story's sentences and arrows: one input at a node, and what the node does then. */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import type { NarratedRun } from "./narrated-run";
import { isTrigger } from "../../engine/trace/turns";
import { isSpontaneous } from "../../engine/trace/timer-effects";

export interface Action {
  node: NodeId;
  /** The input, or a fault. */
  cause: TraceEvent;
  effects: TraceEvent[];
}

/** The actions of one numbered step. Those of an `election` are summed up. */
export interface Passage {
  kind: "plain" | "election";
  actions: Action[];
}

/** Whether the node acted without input from outside, such as on its own timer. */
export function isUnprompted({ cause }: Action): boolean {
  return isTrigger(cause) && isSpontaneous(cause);
}

/** Returns an action's requests that will arrive late. */
export function delayedRequestsOf(run: NarratedRun, { effects }: Action): EventOf<"send">[] {
  return effects
    .filter((effect) => effect.kind === "send")
    .filter((send) => run.isLate(run.eventsOfCall("deliver", send)[0]));
}
