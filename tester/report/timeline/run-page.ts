import type { ExplainedResult } from "../../explain/explain";
import { traceOf } from "../../explain/parsed-trace";
import { cluesOf } from "../clues";
import type { PageParts } from "../markup";
import { timelinePage } from "./html";
import { timelineReport } from "./page-content";

/** Returns the timeline page for a test's result as HTML, or undefined if the result has no trace. */
export function pageOfRun(
  {
    account,
    trace,
    states,
    code,
    contrast,
  }: Pick<ExplainedResult, "account" | "trace" | "states" | "code" | "contrast">,
  impl: string,
  parts: PageParts,
): string | undefined {
  if (account === undefined || trace === undefined) return undefined;
  const { events } = traceOf(account.run, trace);
  const { site } = cluesOf({ account, trace, states, code });
  return timelinePage(timelineReport({ account, events, states, code, site, contrast, impl }), parts);
}
