/** Schedules long runs early. A run followed by a search is long, and if it started last, the other children would sit idle. */
import { findScenario } from "../../course/registry";
import { walkEventsOf } from "../search/walks";
import type { Tally } from "./tally";

/** Whether the test has walks. A suite knows only its tests' names, so this looks up the scenario. */
function searches({ scenario: { lab, name } }: Tally): boolean {
  return walkEventsOf(findScenario(lab, name) ?? {}) > 0;
}

/**
 * Returns the long tests whose first seed should start just before the test `next`. With two children, that is halfway through
 * the lab part. With more it is earlier, and with one it never happens.
 */
export function longTestsBefore(next: Tally, tallies: readonly Tally[], jobs: number): Tally[] {
  const part = tallies.filter(({ scenario }) => scenario.lab === next.scenario.lab);
  return part[Math.floor(part.length / jobs)] === next ? part.filter(searches) : [];
}
