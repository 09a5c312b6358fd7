/** Counts the points that a fake (a program that only pretends to solve a lab) earns. */
import { scenariosOf } from "../../../tester/course/registry";
import { nameOfCell } from "./matrix/cell";
import type { Fake } from "../../programs/change";
import type { RunSettings, Played } from "./matrix/runner";
import { sumBy } from "../../../tester/base/sum";

/** The maximum number of undeserved points that a fake may earn, out of a lab part's 100. */
export const BEYOND_MAX = 5;

/**
 * The settings for running a fake. Audits and walks are skipped, because failing them doesn't cost a test its points.
 */
export const FOR_POINTS = { until: "cell", ownRunsOnly: true } as const satisfies Partial<RunSettings>;

/** A fake's score in one lab part. */
export interface Earned {
  lab: string;
  points: number;
  /** The undeserved points. */
  beyond: number;
  /**
   * The tests that the fake passed on every seed, such as `2a/lone-server`. If a pass is deserved, `right` says why.
   */
  passed: { name: string; points: number; right?: string | undefined }[];
}

/**
 * Returns a fake's score in each of its lab parts. A test counts if it passes on every seed. `make trust` also counts
 * shares.
 */
export function earnedBy({ labs, right }: Fake, { cells }: Played): Earned[] {
  const cellOf = new Map(cells.map((cell) => [nameOfCell(cell), cell]));
  return labs.map((lab) => {
    const passed = scenariosOf(lab).flatMap(({ name: scenario, points }): Earned["passed"] => {
      const name = nameOfCell({ lab, scenario });
      const cell = cellOf.get(name);
      const passes = cell !== undefined && cell.kill === undefined && cell.unknown === 0 && cell.fault === undefined;
      return passes ? [{ name, points, right: right[name] }] : [];
    });
    const beyond = sumBy(passed, (test) => (test.right === undefined ? test.points : 0));
    return { lab, points: sumBy(passed, (test) => test.points), beyond, passed };
  });
}
