/**
 * The order of a suite's runs.
 *
 * If a student waits for a failure, each lab part's ordinary runs come before its extra runs (audits and walks). A
 * failed ordinary run is easier to fix than a failed extra run, and an extra run may flood for a minute. Each test's
 * `Tally` then has a twin: a second tally that plays the same seeds without extra runs. The twins only serve to find a
 * failure early, so the order affects no test's final result.
 */
import { scheduleEarlyRuns, type EarlyRun, type ScheduledEarlyRun } from "./early-runs";
import type { Tally } from "./tally";

/** Runs that start only when those of the round before have ended. */
export interface Round {
  early: readonly ScheduledEarlyRun[];
  tallies: readonly Tally[];
  /** Whether these are the twins' runs. */
  isOrdinary?: true;
  /** The lab part whose ordinary runs come right before this round. */
  follows?: string;
}

/**
 * Starts with the ordinary runs of the seeds that failed last time. A test without points is optional, so it has no
 * twin.
 *
 * @param isTier false if the user chose the seeds. They may be thousands, so a twin plays only the first.
 */
export function planOrdinaryRunsFirst(tallies: readonly Tally[], early: readonly EarlyRun[], isTier: boolean): Round[] {
  const twins = tallies
    .filter(({ scenario }) => scenario.points > 0)
    .map((tally) => {
      const remembered = scheduleEarlyRuns(early, [tally]).map(({ position }) => position);
      return tally.createTwin((position) => isTier || position === 0 || remembered.includes(position));
    });
  const parts = [...Map.groupBy(tallies, ({ scenario }) => scenario.lab)];
  return parts.flatMap(([lab, partTallies], i): Round[] => [
    {
      early: i === 0 ? scheduleEarlyRuns(early, twins) : [],
      tallies: twins.filter(({ scenario }) => scenario.lab === lab),
      isOrdinary: true,
    },
    { early: scheduleEarlyRuns(early, partTallies), tallies: partTallies, follows: lab },
  ]);
}

export function twinsIn(rounds: readonly Round[]): Tally[] {
  return rounds.flatMap(({ isOrdinary, tallies }) => (isOrdinary ? tallies : []));
}
