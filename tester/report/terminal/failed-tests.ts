/** Lists the tests that didn't pass, with one line for each test, grouped by the reason. */
import { alignRight, line, shown, shownLine, type Shown } from "../../base/text/shown";
import { formatSeconds } from "../../engine/trace/event";
import { parseFrame } from "../../engine/trace/stack-frame";
import type { ExplainedResult } from "../../explain/explain";
import { shortToken } from "../run-commands";
import type { Paint } from "./paint";
import { labName } from "./test-lines";
import { WIDTH, fitToWidth } from "./wrap";

/**
 * Returns the cause for a group's heading. It includes the source location, so that different errors form different
 * groups.
 */
function describeCause(result: ExplainedResult): Shown {
  const failure = result.runReport?.failure;
  if (failure?.origin?.isCertain) return line`, broken first: ${shownLine(failure.cause)}`;
  const { title = "", frames = [] } = result.shown?.violation ?? {};
  const place = parseFrame(frames.at(0));
  return line`${place === undefined ? "" : line`, at ${shownLine(place.file)}:${place.line}`}: ${shownLine(title)}`;
}

/** Returns the reason that a test earned no points. Tests with the same reason are grouped. */
function describeReason(result: ExplainedResult): Shown {
  const { verdict, shown: run, isComplete } = result;
  if (run === undefined) return line`Not run`;
  if (verdict === "fail") return line`FAILED in Lab ${labName(result.lab)}${describeCause(result)}`;
  if (verdict === "not-started") return line`Not started: ${shown(run.violation?.what ?? "")}`;
  return isComplete ? line`Unknown: ${shown(run.reason ?? "no verdict")}` : line`Stopped early`;
}

/** Formats the virtual time of the failure and the run's token: `5.089 s 2a/re-election/1`. */
function runLine({ lab, scenario, shown: run }: ExplainedResult): Shown {
  const at = run?.violation === undefined ? line`` : formatSeconds(run.violation.atUs);
  return line`  ${alignRight(at, 10)}  ${shortToken(run?.token ?? `${lab}/${scenario}`)}`;
}

export function groupedLines(results: readonly ExplainedResult[], paint: Paint, width = WIDTH): Shown[] {
  return [...Map.groupBy(results, describeReason)].flatMap(([reason, members]) => {
    const painter = members[0].verdict === "fail" ? paint.bad : paint.doubt;
    return [painter(fitToWidth(reason, width)), ...members.map(runLine)];
  });
}
