import type { TraceEvent } from "../../engine/trace/event";
import { runReportOf } from "../../explain/wording/failure";
import { outcomeWith } from "../../run/result.fixture";
import { buildRunNarrative } from "./run-narrative";

/** Returns the steps' texts for a trace, as if it were that of a list of steps that passed. */
export function tellWhole(events: readonly TraceEvent[]): string[] {
  const report = runReportOf(outcomeWith({ skippedSteps: 0 }), undefined);
  return buildRunNarrative(report, events).steps.map(({ text }) => text);
}
