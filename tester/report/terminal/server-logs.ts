import { nameOf, secondsOf } from "../../engine/trace/event";
import type { Trace } from "../../engine/trace/trace";

/** What the servers printed in a run: `0.512 s  S1: text`. A text of many lines is one of them, as it was printed. */
export function printedIn({ events }: Trace): string[] {
  const servers = events[0]?.kind === "run" ? events[0].servers : 0;
  return events.flatMap((event) =>
    event.kind === "log" ? [`${secondsOf(event.atUs)}  ${nameOf(event.server, servers)}: ${event.text}`] : [],
  );
}
