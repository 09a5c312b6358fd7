/**
 * Collects the details that a failure's report gains from replaying the run with instrumentation: the line of the
 * student's code at fault, and the narrative (the numbered account of what led to the failure).
 */
import { findCode, type FoundCode, type InspectedResult } from "../explain/locate/find-code";
import { eventsToShow } from "../explain/parsed-trace";
import { isStepListRun } from "./narrative/listed-run";
import { buildRunNarrative, type RunNarrative } from "./narrative/run-narrative";
import { buildNarrative, type Narrative } from "./narrative/narrative";

export interface CodeContext extends FoundCode {
  /** The whole run in sentences. It is set only for a counterexample, even one that wasn't inspected. */
  narrative?: Narrative;
  /**
   * Returns the numbered steps that led to the failure. It is lazy, because selecting them takes a while and a brief
   * report often doesn't show them.
   */
  tell?: (() => RunNarrative) | undefined;
}

export function buildCodeContext(result: InspectedResult & { beginning?: string | undefined }): CodeContext {
  const { runReport } = result;
  if (runReport?.failure === undefined) return {};
  const events = eventsToShow(runReport.run, result);
  if (events === undefined) return {};
  const whole = isStepListRun(runReport.run) ? { narrative: buildNarrative(events, runReport.failure.origin?.n) } : {};
  const context = { ...whole, ...findCode(result) };
  let narrative: RunNarrative | undefined;
  return { ...context, tell: () => (narrative ??= buildRunNarrative(runReport, events, context)) };
}
