/**
 * A child process's cache of the test runs that have passed, until the parent asks for their extra runs (audits and
 * walks). Those start from the run's trace. A run that isn't cached is simply played again, so this only saves time.
 */
import { getHeapStatistics } from "node:v8";
import { sumBy } from "../../base/sum";
import type { TraceEvent } from "../../engine/trace/event";
import type { BranchLog } from "../branch-log";
import type { Run } from "../run-once";

/** A run that has passed, and the branches that it has reached. */
export interface HeldRun {
  run: Run;
  log: BranchLog | undefined;
}

/** The share of the heap's limit that held traces may take. Most of it goes to the logs that servers have saved. */
const HELD_SHARE_MAX = 0.35;
const BYTES_PER_EVENT = 120;

/** Once this share of the heap's limit is in use, the cache is emptied to make room for the current run. */
const HEAP_SHARE_MAX = 0.6;

function textLengthOf(event: TraceEvent): number {
  if (event.kind === "save") return event.sizeBytes + (event.snapshotBytes ?? 0);
  return event.kind === "send" ? event.args.length : 0;
}

/** Holds runs of one program and scope between requests. It may forget any of them. */
export class PassedRuns {
  private readonly runs = new Map<string, HeldRun & { bytes: number }>();
  private readonly bytesMax = getHeapStatistics().heap_size_limit * HELD_SHARE_MAX;

  hold(key: string, held: HeldRun): void {
    const { events } = held.run.whole ?? held.run.trace;
    const bytes = sumBy(events, (event) => BYTES_PER_EVENT + textLengthOf(event));
    if (bytes + sumBy([...this.runs.values()], (each) => each.bytes) <= this.bytesMax)
      this.runs.set(key, { ...held, bytes });
  }

  take(key: string): HeldRun | undefined {
    const held = this.runs.get(key);
    this.runs.delete(key);
    return held;
  }

  /** Call this as a run grows, so that the held ones can't push it over the memory limit. */
  makeRoom(): void {
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
    if (used > limit * HEAP_SHARE_MAX) this.clear();
  }

  clear(): void {
    this.runs.clear();
  }
}
