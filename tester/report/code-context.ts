/**
 * Collects the details that a failure's report gains from replaying the run with instrumentation: the line of the
 * student's code at fault, and the narrative (the numbered account of what led to the failure).
 */
import { findCode, type FoundCode, type InspectedResult } from "../explain/locate/find-code";
import { traceOf } from "../explain/parsed-trace";
import { isListed } from "./narrative/listed-run";
import { runStoryOf, type RunStory } from "./narrative/run-story";
import { storyIn, type Story } from "./narrative/story";

export interface CodeContext extends FoundCode {
  /** The whole run in sentences. It is set only for a counterexample, even one that wasn't inspected. */
  story?: Story;
  /**
   * Returns the numbered steps that led to the failure. It is lazy, because selecting them takes a while and a brief
   * report doesn't show them.
   */
  tell?: (() => RunStory) | undefined;
}

export function codeContextOf(result: InspectedResult): CodeContext {
  const { runReport, trace } = result;
  if (runReport?.failure === undefined || !trace) return {};
  const { events } = traceOf(runReport.run, trace);
  const whole = isListed(runReport.run) ? { story: storyIn(events, runReport.failure.origin?.n) } : {};
  const context = { ...whole, ...findCode(result) };
  let runStory: RunStory | undefined;
  return { ...context, tell: () => (runStory ??= runStoryOf(runReport, events, context)) };
}
