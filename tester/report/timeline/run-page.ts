import { eventsToShow } from "../../explain/parsed-trace";
import type { ExplainedResult } from "../../explain/explain";
import { buildCodeContext } from "../code-context";
import type { PageParts } from "../markup";
import { renderTimelinePage } from "./html";
import type { DrawnRun } from "./drawn-run";
import { buildTimelineReport } from "./page-content";

/** Returns the timeline page for a test's result as HTML, or undefined if the result has no trace. */
export function renderRunPage(
  result: Pick<ExplainedResult, "runReport" | "trace" | "beginning" | "states" | "code"> &
    Pick<DrawnRun, "warnings" | "omitsFiles" | "audienceTag">,
  impl: string,
  parts: PageParts,
  codeContext = buildCodeContext(result),
): string | undefined {
  const { runReport, trace } = result;
  const events = runReport && eventsToShow(runReport.run, result);
  if (runReport === undefined || events === undefined) return undefined;
  const report = buildTimelineReport({ ...result, runReport, events, codeContext, impl });
  if (trace === undefined) report.cutAtUs = events.at(-2)!.atUs;
  return renderTimelinePage(report, parts);
}
