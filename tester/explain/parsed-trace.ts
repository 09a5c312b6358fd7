/** Caches a run's parsed trace, which the diagnosis, the log and the timeline page all use. */
import { Trace } from "../engine/trace/trace";
import type { RunOutcome } from "../run/outcome";

const traces = new WeakMap<RunOutcome, WeakRef<Trace>>();

export function traceOf(run: RunOutcome, jsonl: string): Trace {
  const cached = traces.get(run)?.deref();
  if (cached !== undefined) return cached;
  const trace = Trace.parse(jsonl);
  traces.set(run, new WeakRef(trace));
  return trace;
}
