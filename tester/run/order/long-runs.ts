/**
 * Starts the tests with walks early. They take longest, so the other child processes would sit idle if they started
 * last.
 */
import { findScenario } from "../../course/registry";
import { walkEventsOf } from "../search/walks";
import type { Tally } from "./tally";

function searches({ scenario: { lab, name } }: Tally): boolean {
  return walkEventsOf(findScenario(lab, name) ?? {}) > 0;
}

/**
 * Returns the long tests whose first seed should start just before the test `next`. With two child processes, they
 * start halfway through the lab part, and with more they start earlier. With only one, the order doesn't change.
 */
export function longTestsBefore(next: Tally, tallies: readonly Tally[], jobs: number): Tally[] {
  const part = tallies.filter(({ scenario }) => scenario.lab === next.scenario.lab);
  return part[Math.floor(part.length / jobs)] === next ? part.filter(searches) : [];
}
