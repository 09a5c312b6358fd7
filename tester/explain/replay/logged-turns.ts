/**
 * Maps each event of a trace to the turn that handled or produced it. A turn is a node's handling of one event, its
 * trigger. Here each turn also has what an inspected replay logged about it: the branches that ran and the values that
 * were read.
 */
import { isTrigger, partOf } from "../../engine/trace/turns";
import type { Inspected } from "../../engine/trace/inspected";
import type { NodeId, TraceEvent } from "../../engine/trace/event";

export interface LoggedTurn {
  server: NodeId;
  /** The number of its first event. */
  n: number;
  /** The number of the trace's last event when it ended. */
  end: number;
  /** See {@link Inspected.fields}. */
  fields: string;
  /** When it ran. That is later than its trigger if the node was paused. */
  atUs: number;
  /** The node's turn before this one, unless the node has just booted. */
  previous: LoggedTurn | undefined;
  trigger: TraceEvent | undefined;
  effects: readonly TraceEvent[];
  /** Whether the turn wasn't recorded. Then the node's later turns weren't either, until it boots again. */
  isLost: boolean;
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
  latest?: LoggedTurn;
}

/**
 * The triggers that are messages. A message is handled after the other triggers that were recorded at the same time.
 */
const MESSAGES: ReadonlySet<string> = new Set(["deliver", "return", "noreply"]);

/**
 * Maps each trigger and effect to its turn, by event number. `states` is needed to separate the turns that follow a
 * pause.
 */
export function mapEventsToTurns(events: readonly TraceEvent[], states: readonly Inspected[]): Map<number, LoggedTurn> {
  const turns = new Map<number, LoggedTurn>();
  const nodes = new Map<NodeId, UnassignedEvents>();
  let next = 0;
  for (const event of events) {
    if (event.kind === "boot") nodes.set(event.server, { triggers: [], effects: [], isPaused: false });
    const node = "server" in event ? nodes.get(event.server) : undefined;
    if (node !== undefined) collectEvent(node, event);
    for (; next < states.length && states[next].n <= event.n; next++) {
      const turn = endTurn(nodes.get(states[next].server), states[next], event.atUs);
      for (const { n } of [turn.trigger ?? [], turn.effects].flat()) turns.set(n, turn);
    }
  }
  return turns;
}

function endTurn(
  node: UnassignedEvents | undefined,
  { server, n, fields, ran, probed = "" }: Inspected,
  atUs: number,
): LoggedTurn {
  const trigger = node?.triggers.shift();
  const effects = node?.effects.splice(0) ?? [];
  const frames = effects.flatMap((effect) => (effect.kind === "throw" ? effect.error.frames : []));
  const place = { server, n: (trigger ?? effects.at(0))?.n ?? n, end: n, atUs, previous: node?.latest };
  const turn = { ...place, trigger, effects, fields, ran: ran ?? "", probed, frames, isLost: ran === undefined };
  if (node !== undefined) node.latest = turn;
  return turn;
}

function collectEvent(node: UnassignedEvents, event: TraceEvent): void {
  if (event.kind === "pause" || event.kind === "resume") node.isPaused = event.kind === "pause";
  else if (isTrigger(event)) node.triggers[node.isPaused || MESSAGES.has(event.kind) ? "push" : "unshift"](event);
  // A crash belongs to a turn only if it struck during one, in which case it counts the effects that it kept and cut.
  else if (partOf(event) !== "other" || (event.kind === "crash" && event.kept + event.cut > 0))
    node.effects.push(event);
}
