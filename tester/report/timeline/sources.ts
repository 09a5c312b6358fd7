import { placeIn, type TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { spansOf } from "../../engine/trace/turns";

/** Returns positions such as `raft.ts:12:3` by event number. Printed output has a position only in an inspected run. */
export function sourcesOf(events: readonly TraceEvent[], states: readonly Inspected[]): Record<number, string> {
  const printed = new Map(states.filter(({ printedAt }) => printedAt).map(({ n, printedAt }) => [n, printedAt]));
  const sources: Record<number, string> = {};
  for (const { first, last } of spansOf(events)) {
    const turn = events.slice(first, last + 1);
    const places = turn.flatMap(({ n }) => printed.get(n) ?? []);
    for (const event of turn) {
      const place = event.kind === "throw" ? placeIn(event.error.frames) : event.kind === "log" && places.shift();
      if (place) sources[event.n] = place;
    }
  }
  return sources;
}
