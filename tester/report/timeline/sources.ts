/** Where in the submission the events of a run come from. */
import { placeIn, type TraceEvent } from "../../engine/trace/event";
import type { Inspected } from "../../engine/trace/inspected";
import { spansOf } from "../../engine/trace/turns";

/** `raft.ts:12:3` by the number of the event: for what was thrown, and for what was printed in a run that was inspected. */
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
