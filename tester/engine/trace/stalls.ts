/** Finds the stalls in a trace. */
import type { EventOf, TraceEvent } from "./event";

/** The word for a thread in messages. Only one language has threads, so traces don't record the word. */
export const THREAD = "goroutine";

export interface StallSpan {
  stall: EventOf<"stall">;
  /** The release or the crash that ended the stall. Absent if the run ended first. */
  end?: EventOf<"unstall" | "crash">;
}

export function stallsIn(events: readonly TraceEvent[]): StallSpan[] {
  const spans: StallSpan[] = [];
  for (const event of events) {
    if (event.kind === "stall") spans.push({ stall: event });
    if (event.kind !== "unstall" && event.kind !== "crash") continue;
    for (const span of spans) {
      const { server, stall } = span.stall;
      if (server === event.server && (event.kind === "crash" || stall === event.stall)) span.end ??= event;
    }
  }
  return spans;
}
