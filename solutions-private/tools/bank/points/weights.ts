/**
 * Derives a test's points from the mutants that it catches (docs/internals/design/grading.md#points).
 *
 * Don't judge a test by a campaign that stops at each program's first failure. That underrates the expensive tests,
 * because they never meet a bug that a cheap test catches.
 */
import { labNames } from "../../../../tester/course/registry";
import * as z from "zod";
import { nameOfCell } from "../matrix/cell";
import type { Matrix } from "../matrix/matrix";
import { aligned } from "../matrix/table";

/**
 * The number of a lab part's points that are split equally among its tests, so that simple tests are worth something
 * too.
 */
const EQUAL_POINTS = 50;

/** How far a test's points may differ from the formula. Points are integers, and some are a matter of judgment. */
export const SLACK = 2;

/**
 * Each test's credit, by its full name. A mutant is worth 1, split equally among the tests of its lab part that catch
 * it.
 */
export type Credits = Readonly<Record<string, number>>;

export const creditsSchema = z.strictObject({
  format: z.literal("raftlab/credits/1"),
  seeds: z.strictObject({ choice: z.string(), base: z.number().int() }),
  credits: z.record(z.string(), z.number().nonnegative()),
});

export function creditsOf({ mutants, scenarios }: Pick<Matrix, "mutants" | "scenarios">): Credits {
  const credits = new Map(scenarios.map((column) => [nameOfCell(column), 0]));
  for (const { lab, cells } of mutants) {
    const catchers = cells.filter((cell) => cell.lab === lab && cell.kill !== undefined).map(nameOfCell);
    for (const name of catchers) credits.set(name, (credits.get(name) ?? 0) + 1 / catchers.length);
  }
  return Object.fromEntries([...credits].map(([name, credit]) => [name, Number(credit.toFixed(2))]));
}

/** Returns each test's unrounded points. Half of a part's 100 points are split equally, and half by credit. */
export function pointsByRule(credits: Credits): Readonly<Record<string, number>> {
  const byRule: Record<string, number> = {};
  for (const lab of labNames()) {
    const own = Object.entries(credits).filter(([name]) => name.startsWith(`${lab}/`));
    const sum = own.reduce((total, [, credit]) => total + credit, 0);
    for (const [name, credit] of own) {
      byRule[name] = EQUAL_POINTS / own.length + (sum === 0 ? 0 : ((100 - EQUAL_POINTS) * credit) / sum);
    }
  }
  return byRule;
}

export function weightsText(credits: Credits, pointsOf: (name: string) => number): string {
  const rule = pointsByRule(credits);
  const rows = Object.keys(credits).map((name) => [
    name,
    credits[name].toFixed(2),
    rule[name].toFixed(1),
    String(pointsOf(name)),
  ]);
  return aligned([["test", "catches", "by formula", "points"], ...rows]).join("\n");
}
