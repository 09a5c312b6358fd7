/** Counts the points that a fake (a program that only pretends to solve a lab) earns. */
import { scenariosOf } from "../../../tester/course/registry";
import { nameOfCell } from "./matrix/cell";
import type { Fake } from "../../programs/change";
import type { Earned } from "./faked";
import type { Manner, Played } from "./matrix/runner";

/** The maximum number of undeserved points that a fake may earn, out of a lab part's 100. */
export const BEYOND_MAX = 5;

/** The settings for running a fake. A test keeps its points if only an audit or walk fails, so only the test's own runs count. */
export const FOR_POINTS = { until: "cell", ownRunsOnly: true } as const satisfies Partial<Manner>;

/** Returns a fake's score in each of its lab parts. As in grading, a test earns its points if it passes on every seed. */
export function earnedBy({ labs, right }: Fake, { cells }: Played): Earned[] {
  const cellOf = new Map(cells.map((cell) => [nameOfCell(cell), cell]));
  return labs.map((lab) => {
    const passed = scenariosOf(lab).flatMap(({ name: scenario, points }): Earned["passed"] => {
      const name = nameOfCell({ lab, scenario });
      const cell = cellOf.get(name);
      const passes = cell !== undefined && cell.kill === undefined && cell.unknown === 0 && cell.fault === undefined;
      return passes ? [{ name, points, right: right[name] }] : [];
    });
    const beyond = sumOf(passed.filter(({ right: why }) => why === undefined));
    return { lab, points: sumOf(passed), beyond, passed };
  });
}

function sumOf(tests: Earned["passed"]): number {
  return tests.reduce((sum, { points }) => sum + points, 0);
}
