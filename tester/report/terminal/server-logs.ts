/** Collects what the servers printed in a run. */
import { nameOf, secondsOf } from "../../engine/trace/event";
import type { Trace } from "../../engine/trace/trace";

/** The output of one call, which may have several lines. */
export interface Print {
  /** The number of its event. */
  n: number;
  /** The time and the node, as they are shown: `0.512 s` and `S1`. */
  at: string;
  server: string;
  text: string;
}

export function printsIn({ events }: Pick<Trace, "events">): Print[] {
  const servers = events[0]?.kind === "run" ? events[0].servers : 0;
  return events
    .filter((event) => event.kind === "log")
    .map(({ n, atUs, server, text }) => ({ n, at: secondsOf(atUs), server: nameOf(server, servers), text }));
}

export function printLine({ at, server, text }: Print): string {
  return `${at}  ${server}: ${text}`;
}

/** Returns the servers' output in a run, as `0.512 s S1: text`. */
export function printedIn(trace: Pick<Trace, "events">): string[] {
  return printsIn(trace).map(printLine);
}
