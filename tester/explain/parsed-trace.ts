/** Caches a run's parsed trace, which the diagnosis, the log and the timeline page all use. */
import type { TraceEvent } from "../engine/trace/event";
import { Trace } from "../engine/trace/trace";
import type { RunOutcome } from "../run/outcome";
import type { ScenarioResult } from "../run/result";

const traces = new WeakMap<RunOutcome, WeakRef<Trace>>();

export function traceOf(run: RunOutcome, jsonl: string): Trace {
  const cached = traces.get(run)?.deref();
  if (cached !== undefined) return cached;
  const trace = Trace.parse(jsonl);
  traces.set(run, new WeakRef(trace));
  return trace;
}

/** Returns the events to show: those of the whole trace, or else those of its beginning, and then the failure. */
export function eventsToShow(
  run: RunOutcome,
  { trace, beginning }: Pick<ScenarioResult, "trace" | "beginning">,
): readonly TraceEvent[] | undefined {
  if (trace) return traceOf(run, trace).events;
  if (beginning === undefined) return undefined;
  const { events } = Trace.parse(beginning);
  return events.with(-1, { ...events.at(-1)!, atUs: run.violation!.atUs });
}
