/** What a test is worth: by what it alone catches. docs/internals/decisions/0022-points-follow-what-a-test-catches.md says why. */
import { labNames } from "../../../../tester/course/registry";
import * as z from "zod";
import { nameOfCell } from "../matrix/cell";
import type { Matrix } from "../matrix/matrix";
import { aligned } from "../matrix/table";

/** Of a lab part's points, those that all its tests share alike: what is simple must be worth something too. */
const SHARED_ALIKE = 50;

/** A test's points may differ from the rule by so many: they are whole, and some weights are a matter of judgment. */
export const SLACK = 2;

/**
 * What each test catches, by its name `2a/lone-server`: of every wrong program of its lab part that it catches one share,
 * as large as that of each other test of the part that catches it. What it alone catches counts whole.
 */
export type Credits = Readonly<Record<string, number>>;

/** The credits of the parts in a matrix, kept in solutions-private/evidence. */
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

/** The points of each test by the rule, not rounded: half of a part's 100 alike, half by credit. */
export function pointsByRule(credits: Credits): Readonly<Record<string, number>> {
  const byRule: Record<string, number> = {};
  for (const lab of labNames()) {
    const own = Object.entries(credits).filter(([name]) => name.startsWith(`${lab}/`));
    const sum = own.reduce((total, [, credit]) => total + credit, 0);
    for (const [name, credit] of own) {
      byRule[name] = SHARED_ALIKE / own.length + (sum === 0 ? 0 : ((100 - SHARED_ALIKE) * credit) / sum);
    }
  }
  return byRule;
}

/** A line a test: what it catches, its points by the rule, and those that it has. */
export function weightsText(credits: Credits, pointsOf: (name: string) => number): string {
  const rule = pointsByRule(credits);
  const rows = Object.keys(credits).map((name) => [
    name,
    credits[name].toFixed(2),
    rule[name].toFixed(1),
    String(pointsOf(name)),
  ]);
  return aligned([["test", "catches", "by the rule", "points"], ...rows]).join("\n");
}
