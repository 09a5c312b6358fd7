/** Watches a suite's child processes for a request that takes long, so that a command can say what it waits for. */
import type { BusyNode } from "../busy-node";

/** A request that a child is working on. */
export interface Wait {
  lab: string;
  scenario: string;
  /** `recording` is the repeat of a failed run that records which lines of code it executed. */
  stage: "ordinary run" | "extra run" | "recording";
  /** The wall time so far. */
  waitedMs: number;
  busy?: BusyNode | undefined;
  /** Whether the run has used seconds of CPU time without any progress. */
  isStuck: boolean;
}

const LONG_WAIT_MS = 2_000;
const INTERVAL_MS = 500;

/** Prefers a recording, because the report can't be printed until it ends, whatever else is running. */
function findLongest(waits: readonly Wait[]): Wait | undefined {
  const long = waits.filter(({ waitedMs }) => waitedMs >= LONG_WAIT_MS).sort((a, b) => b.waitedMs - a.waitedMs);
  return long.find(({ stage }) => stage === "recording") ?? long.at(0);
}

/** Reports the longest wait regularly, or undefined if none is long, until `work` has ended. */
export async function withLongWaits<Result>(
  work: Promise<Result>,
  waits: () => readonly Wait[],
  report: (wait: Wait | undefined) => void,
): Promise<Result> {
  const timer = setInterval(() => report(findLongest(waits())), INTERVAL_MS);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    report(undefined);
  }
}
