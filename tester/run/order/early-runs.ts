/**
 * Early runs are the seeds that failed last time. A suite executes them first, so that the student soon sees whether
 * they still fail. The order affects no test's final result.
 */
import type { RunReply } from "../child/child-messages";
import type { Tally } from "./tally";

export interface EarlyRun {
  lab: string;
  name: string;
  seed: number;
}

/** An early run that is part of the current suite. */
export interface ScheduledEarlyRun {
  tally: Tally;
  position: number;
  isDone: boolean;
  /** Absent if the run was canceled or wasn't needed. */
  reply?: RunReply | undefined;
}

/** Matches early runs to the suite's planned seeds, and drops the rest. */
export function scheduleEarlyRuns(runs: readonly EarlyRun[], tallies: readonly Tally[]): ScheduledEarlyRun[] {
  return runs.flatMap(({ lab, name, seed }) => {
    const tally = tallies.find(({ scenario }) => scenario.lab === lab && scenario.name === name);
    const position = tally?.positionOf(seed) ?? -1;
    return tally === undefined || position < 0 ? [] : [{ tally, position, isDone: false }];
  });
}
