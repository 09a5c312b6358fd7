/** Collects what the servers printed in a run. */
import { withoutColors } from "../../base/text/colors";
import { nameOf, formatSeconds } from "../../engine/trace/event";
import type { Trace } from "../../engine/trace/trace";

/** Returns the servers' output in a run, as `0.512 s S1: text`. */
export function collectServerOutput({ events }: Pick<Trace, "events">): string[] {
  const servers = events[0]?.kind === "run" ? events[0].servers : 0;
  return events
    .filter((event) => event.kind === "log")
    .map(({ atUs, server, text }) => `${formatSeconds(atUs)}  ${nameOf(server, servers)}: ${withoutColors(text)}`);
}
