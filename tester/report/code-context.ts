/**
 * Collects what an inspected run adds to a failure's report: the place in the code, and a counterexample's story.
 */
import { findCode, type FoundCode, type InspectedResult } from "../explain/locate/find-code";
import { traceOf } from "../explain/parsed-trace";
import { isListed } from "./story/listed-run";
import { storyIn, type Story } from "./story/story";

export interface CodeContext extends FoundCode {
  /** Set for a counterexample, even if it wasn't inspected. */
  story?: Story;
}

export function codeContextOf(result: InspectedResult): CodeContext {
  const { runReport, trace } = result;
  if (runReport?.failure === undefined || !trace) return {};
  const mistakeAt = runReport.failure.origin?.n;
  const told = isListed(runReport.run) ? { story: storyIn(traceOf(runReport.run, trace).events, mistakeAt) } : {};
  return { ...told, ...findCode(result) };
}
