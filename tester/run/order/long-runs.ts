/**
 * Schedules long runs early. A run followed by a search takes a long time, and if it started last, the other children would sit
 * idle.
 */
import { findScenario } from "../../course/registry";
import { walkEventsOf } from "../search/walks";
import type { Tally } from "./tally";

/** Whether the test has walks. A suite knows only its tests' names, so this looks up the scenario. */
function searches({ scenario: { lab, name } }: Tally): boolean {
  return walkEventsOf(findScenario(lab, name) ?? {}) > 0;
}

/**
 * Returns the long tests whose first seed should start just before the test `next`. With two child processes, they start halfway
 * through the lab part, and with more they start earlier. With only one, the order doesn't change.
 */
export function longTestsBefore(next: Tally, tallies: readonly Tally[], jobs: number): Tally[] {
  const part = tallies.filter(({ scenario }) => scenario.lab === next.scenario.lab);
  return part[Math.floor(part.length / jobs)] === next ? part.filter(searches) : [];
}
