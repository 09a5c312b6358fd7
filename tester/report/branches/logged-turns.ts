/** Maps each event of a trace to the logged turn that handled or produced it. */
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { isTrigger, partOf } from "../../engine/trace/turns";

export interface LoggedTurn {
  server: NodeId;
  trigger: TraceEvent | undefined;
  /** See {@link Inspected.ran}. */
  ran: string;
  /** See {@link Inspected.probed}. */
  probed: string;
  /** The stack of the error that ended the turn, if any. */
  frames: readonly string[];
}

/** A node's events that have not been assigned to a turn yet. */
interface UnassignedEvents {
  triggers: TraceEvent[];
  effects: TraceEvent[];
  isPaused: boolean;
}

/**
 * The triggers that are messages. A message is handled after the other triggers that were recorded at the same time.
 */
const MESSAGES: ReadonlySet<string> = new Set(["deliver", "return", "noreply"]);

/**
 * Maps each trigger and effect to its turn, by event number. `states` is needed to separate the turns that follow a
 * pause.
 */
export function loggedTurns(events: readonly TraceEvent[], states: readonly Inspected[]): Map<number, LoggedTurn> {
  const turns = new Map<number, LoggedTurn>();
  const nodes = new Map<NodeId, UnassignedEvents>();
  let next = 0;
  for (const event of events) {
    if (event.kind === "boot") nodes.set(event.server, { triggers: [], effects: [], isPaused: false });
    const node = "server" in event ? nodes.get(event.server) : undefined;
    if (node !== undefined) take(node, event);
    for (; next < states.length && states[next].n <= event.n; next++) {
      const { server, ran = "", probed = "" } = states[next];
      const open = nodes.get(server);
      const [trigger, effects = []] = [open?.triggers.shift(), open?.effects.splice(0)];
      const frames = effects.flatMap((effect) => (effect.kind === "throw" ? effect.error.frames : []));
      const turn = { server, trigger, ran, probed, frames };
      for (const { n } of trigger === undefined ? effects : [trigger, ...effects]) turns.set(n, turn);
    }
  }
  return turns;
}

function take(node: UnassignedEvents, event: TraceEvent): void {
  if (event.kind === "pause" || event.kind === "resume") node.isPaused = event.kind === "pause";
  else if (isTrigger(event)) node.triggers[node.isPaused || MESSAGES.has(event.kind) ? "push" : "unshift"](event);
  else if (partOf(event) !== "other" || (event.kind === "crash" && event.kept + event.cut > 0))
    node.effects.push(event);
}
