/** Collects what the servers printed in a run. */
import { withoutColors } from "../../base/text/colors";
import { nameOf, formatSeconds } from "../../engine/trace/event";
import type { Trace } from "../../engine/trace/trace";
import { line, paragraph, shownLine, type Shown } from "../../base/text/shown";
import { shortToken } from "../run-commands";
import type { Paint } from "./paint";

/** Returns the servers' output in a run, as `0.512 s S1: text`. */
export function collectServerOutput({ events }: Pick<Trace, "events">): string[] {
  const servers = events[0]?.kind === "run" ? events[0].servers : 0;
  return events
    .filter((event) => event.kind === "log")
    .map(({ atUs, server, text }) => `${formatSeconds(atUs)}  ${nameOf(server, servers)}: ${withoutColors(text)}`);
}

/** The rows aren't wrapped or cut, so that they can be copied into a spreadsheet or a plot. */
export function renderScenarioOutput(token: string, printed: readonly string[], paint: Paint): Shown {
  const rows = printed.flatMap((text) => withoutColors(text).split("\n")).map((row) => line`  ${shownLine(row)}`);
  return paragraph([paint.faint(line`${shortToken(token)} printed:`), ...rows]);
}
