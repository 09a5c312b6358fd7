/**
 * Checks from an audit's trace whether its stories reached their goals, the situations that they set out to create.
 * Only what happens while a story plays counts toward its goals.
 */
import type { ContinuationAudit } from "../../engine/trace/edit";
import type { TraceEvent } from "../../engine/trace/event";
import { evaluateGoals, type GoalResult } from "../../laws/goals/goal";
import { IndexedRun, type RunView } from "../../laws/goals/run-view";
import { storyNamed } from "./stories/library";
import { findStoryStarts } from "./takeover";

/**
 * Returns the goals of each story of an audit, in the order of its names. One that never began has missed its goals.
 */
export function evaluateAuditGoals(events: readonly TraceEvent[], audit: ContinuationAudit): GoalResult[][] {
  const run = new IndexedRun(events);
  const starts = findStoryStarts(events, audit);
  return audit.names.map((name, i) =>
    evaluateGoals(storyNamed(name).goals ?? [], narrowView(run, starts[i] ?? Infinity, starts[i + 1] ?? Infinity)),
  );
}

/** Narrows a view to some of its events. `between` and `stateAt` still see the whole run. */
function narrowView(run: RunView, first: number, last: number): RunView {
  const isWithin = ({ n }: { n: number }): boolean => n >= first && n <= last;
  return {
    events: run.events.slice(first, last + 1),
    servers: run.servers,
    marks: [],
    get deliveries() {
      return run.deliveries.filter(isWithin);
    },
    all: (kind) => run.all(kind).filter(isWithin),
    between: (...range) => run.between(...range),
    stateAt: (server, n) => run.stateAt(server, n),
  };
}
