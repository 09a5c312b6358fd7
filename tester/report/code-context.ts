/**
 * Collects the details that a failure's report gains from replaying the run with instrumentation: the line of the
 * student's code at fault, and the narrative (the numbered account of what led to the failure).
 */
import { findCode, type FoundCode, type InspectedResult } from "../explain/locate/find-code";
import { eventsToShow } from "../explain/parsed-trace";
import { buildRunNarrative, type RunNarrative } from "./narrative/run-narrative";
import { isStepListRun } from "./narrative/whole-run";

export interface CodeContext extends FoundCode {
  /** The story of a counterexample that is short enough to be told whole. */
  narrative?: RunNarrative;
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
  const context = findCode(result);
  let narrative: RunNarrative | undefined;
  const tell = (): RunNarrative => (narrative ??= buildRunNarrative(runReport, events, context));
  return { ...context, tell, ...(isStepListRun(runReport.run) && tell().legend && { narrative: tell() }) };
}
