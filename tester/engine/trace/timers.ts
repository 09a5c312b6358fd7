/**
 * Filters timer events out of a trace. They are two thirds of a polling program's events, and most readers of a trace
 * don't need them.
 */
import { serverOf, type TraceEvent } from "./event";

/**
 * A hidden property of a trace's events: how many have been read, and which of those aren't timer events. In a WeakMap,
 * the events of every finished run would survive a collection of V8's young heap.
 */
const FILTERED = Symbol("filtered");

type Events = readonly TraceEvent[] & { [FILTERED]?: { read: number; kept: TraceEvent[] } };

export function isTimerEvent({ kind }: Pick<TraceEvent, "kind">): boolean {
  return kind === "fire" || kind === "arm" || kind === "disarm";
}

/** Returns a trace's other events. The trace may grow between calls, and each event is read only once. */
export function withoutTimers(events: Events): readonly TraceEvent[] {
  const known = events[FILTERED] ?? { read: 0, kept: [] };
  Object.defineProperty(events, FILTERED, { value: known, configurable: true });
  for (; known.read < events.length; known.read++)
    if (!isTimerEvent(events[known.read])) known.kept.push(events[known.read]);
  return known.kept;
}

/** Empties a trace, to free its memory. */
export function discardTrace(events: TraceEvent[]): void {
  events.length = 0;
  delete (events as Events)[FILTERED];
}

/** Like {@link withoutTimers}, but keeps each timer whose turn may have done more than set or clear timers. */
export function withoutIdleTurns(events: readonly TraceEvent[]): TraceEvent[] {
  const retained: TraceEvent[] = [];
  /** Whether each node's next event is a timer that fires. It is read backward. */
  const firesNext: boolean[] = [];
  for (let n = events.length - 1; n >= 0; n--) {
    const event = events[n];
    const { kind } = event;
    if (kind === "arm" || kind === "disarm") continue;
    const server = serverOf(event);
    if (kind !== "fire" || !firesNext[server]) retained.push(event);
    if (server >= 0) firesNext[server] = kind === "fire";
  }
  return retained.reverse();
}
