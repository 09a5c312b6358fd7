/**
 * Limits that the parent process enforces, for problems that no deterministic budget can catch: endless loops and
 * memory bombs.
 *
 * They are far above a run's needs (a few ms of CPU, about 100 MB), so that a slow machine doesn't change a verdict.
 */
import type { Role } from "../engine/trace/event";

/** The CPU limit per run. Each audit and each walk counts as a separate run. */
export const RUN_CPU_LIMIT_MS = 5_000;
/**
 * An inspected run gets this many times the limit of an ordinary run in its language. It repeats a run that has ended
 * in time, but it also records lines and values, which is much slower.
 */
export const INSPECTED_CPU_FACTOR = 6;
/**
 * A run gets that limit again each time that it handles this many events. So a run that keeps doing work ends at a
 * budget or a deadline, at the same event on every machine.
 */
export const EXTENSION_EVENTS = 25_000;
/** How many times the limit can be extended. */
export const EXTENSIONS_MAX = 5;
/** In a save or a request, this many bytes count as one more event. */
export const BYTES_PER_EVENT = 2_000;
/**
 * A run that continues past its violation (harm.ts) gets at most this many more events, because no budget then stops a
 * flood. They must fit in the 512 MB of a small machine, or a grade would depend on the memory limit.
 */
export const OVERTIME_EVENTS_MAX = 100_000;
export const MEMORY_LIMIT_MB = 1_024;
/** The time limit for shrinking the first failure. `raftlab shrink` has its own budget. */
export const SHRINK_WITHIN_S = 5;
/** The longest trace of a failed run, in characters, that is diagnosed and drawn. */
export const TRACE_MAX = 40_000_000;
/** The same for a grade's messages. A stuck run is long, and its diagnosis costs several times as much as the run. */
export const GRADED_TRACE_MAX = 8_000_000;
/** The same for a grade's further failures of a law that has already failed. */
export const FURTHER_TRACE_MAX = 300_000;
/** The same for a replay, which has only one trace. */
export const REPLAY_TRACE_MAX = 2 * TRACE_MAX;
/** A trace with more characters than this isn't shrunk automatically, because parsing it would take too long. */
export const SHRINK_TRACE_MAX = 10_000_000;
/** A failure with more events than this takes seconds to explain or to draw, so the kit does that for few of them. */
export const LONG_EVENTS = 15_000;
/** The most warnings that one outcome may have. */
export const WARNINGS_MAX = 20;
/** How often the parent checks a child's resource usage. */
export const WATCH_INTERVAL_MS = 100;

export interface Limits {
  /** Resident memory. */
  memoryMb: number;
  /** V8's heap (`--max-old-space-size`). */
  heapMb: number;
}

export function limitsOf(memoryMb: number): Limits {
  // Node accepts only whole megabytes.
  return { memoryMb, heapMb: Math.floor(memoryMb / 2) };
}

/**
 * Whether a grader may keep idle processes besides those that execute its runs. A lower memory limit than the default
 * means a small machine, such as Gradescope's.
 */
export function hasSpareMemory({ memoryMb }: Limits): boolean {
  return memoryMb >= MEMORY_LIMIT_MB;
}

/** The default budget of a search for a counterexample, in CPU seconds of a typical machine. */
export const SHRINK_BUDGET_S = 20;

/** Returns the maximum time before an RPC to a crashed or disconnected server fails (docs/students/interface.md). */
export function unreachableMaxMs(role: Role): number {
  return role === "raft" ? 6_999 : 99;
}
