/**
 * Starts the tests with walks early. They take longest, so the other child processes would sit idle if they started
 * last.
 */
import { walkEventsOf } from "../../course/scenario";
import { findScenario } from "../../course/registry";
import type { Round } from "./run-order";
import type { Tally } from "./tally";

export function hasWalks({ scenario: { lab, name } }: Tally): boolean {
  return walkEventsOf(findScenario(lab, name) ?? {}) > 0;
}

/**
 * Returns the long tests whose first seed should start just before the test `next`. With two child processes, they
 * start halfway through the lab part, and with more they start earlier. With only one, the order doesn't change.
 * If the ordinary runs are over, little else is left, so they start at once.
 */
export function longTestsBefore(next: Tally, { tallies, isOrdinary, follows }: Round, jobs: number): Tally[] {
  if (isOrdinary || jobs === 1) return [];
  const part = tallies.filter(({ scenario }) => scenario.lab === next.scenario.lab);
  // `follows` is set if this round comes after the lab part's ordinary runs.
  return part[follows === undefined ? Math.floor(part.length / jobs) : 0] === next ? part.filter(hasWalks) : [];
}
