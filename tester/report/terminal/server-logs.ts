import { nameOf, secondsOf } from "../../engine/trace/event";
import type { Trace } from "../../engine/trace/trace";

/** Returns the servers' output in a run, as `0.512 s  S1: text`. Multi-line output stays a single item. */
export function printedIn({ events }: Pick<Trace, "events">): string[] {
  const servers = events[0]?.kind === "run" ? events[0].servers : 0;
  return events.flatMap((event) =>
    event.kind === "log" ? [`${secondsOf(event.atUs)}  ${nameOf(event.server, servers)}: ${event.text}`] : [],
  );
}
