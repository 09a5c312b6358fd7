import { traceOf } from "../../explain/parsed-trace";
import type { ExplainedResult } from "../../explain/explain";
import { codeContextOf } from "../code-context";
import type { PageParts } from "../markup";
import { timelinePage } from "./html";
import { timelineReport, type DrawnRun } from "./page-content";

/** Returns the timeline page for a test's result as HTML, or undefined if the result has no trace. */
export function pageOfRun(
  result: Pick<ExplainedResult, "runReport" | "trace" | "states" | "code"> & Pick<DrawnRun, "warnings" | "omitsFiles">,
  impl: string,
  parts: PageParts,
  codeContext = codeContextOf(result),
): string | undefined {
  const { runReport, trace } = result;
  if (runReport === undefined || trace === undefined) return undefined;
  const { events } = traceOf(runReport.run, trace);
  const report = timelineReport({ ...result, runReport, events, codeContext, impl });
  return timelinePage(report, parts);
}
