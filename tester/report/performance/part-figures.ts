/** Sums up a lab part's passing runs: what a commit costs, and the value that came nearest to each limit. */
import * as z from "zod";
import { medianOf } from "../../base/median";
import { BUDGETS } from "../../engine/cluster/budget";
import { LimitUses } from "../../engine/cluster/limit-uses";
import { count } from "../../engine/trace/bounded";
import type { Cost } from "../../run/costs";
import type { RunOutcome } from "../../run/outcome";
import { limitUseSchema } from "../../run/outcome-schema";

/** `token` names the run that had the value. */
const limitRowSchema = limitUseSchema.extend({ token: z.string() });

/** The medians of the `samples` commands, or operations of one kind, in clusters of one size. */
const costRowSchema = z.object({
  op: z.string().optional(),
  servers: count,
  samples: count,
  answerUs: z.number(),
  everywhereUs: z.number().optional(),
  messages: z.number(),
  saves: z.number(),
});

export const partFiguresSchema = z.object({
  runs: count,
  costs: z.array(costRowSchema),
  limits: z.array(limitRowSchema),
  /** The limits that only stop a runaway program. */
  budgets: z.array(limitRowSchema),
});

export type LimitRow = z.infer<typeof limitRowSchema>;
export type CostRow = z.infer<typeof costRowSchema>;
export type PartFigures = z.infer<typeof partFiguresSchema>;

type MeasuredRun = Pick<RunOutcome, "token" | "performance"> & { stats: { servers: number } };

/** The median of fewer would say more about one test than about the program. */
const SAMPLES_MIN = 3;

function summarizeCosts(same: readonly (Cost & { servers: number })[]): CostRow {
  const median = (field: Exclude<keyof Cost, "op">): number => medianOf(same.flatMap((cost) => cost[field] ?? []))!;
  const [{ op, servers }] = same;
  const times = { answerUs: median("answerUs"), ...(op === undefined && { everywhereUs: median("everywhereUs") }) };
  return { op, servers, samples: same.length, ...times, messages: median("messages"), saves: median("saves") };
}

function keepNearest(rows: readonly LimitRow[]): LimitRow[] {
  const uses = new LimitUses<LimitRow>();
  for (const row of rows) uses.note(row);
  return uses.all;
}

function budgetRowsOf({ token, performance }: MeasuredRun): LimitRow[] {
  return Object.entries(BUDGETS).flatMap(([name, { limit, unit }]) => {
    const value = performance?.budgets[name];
    return value === undefined ? [] : [{ what: unit, value, limit, token }];
  });
}

export function summarizePart(all: readonly MeasuredRun[]): PartFigures {
  const runs = all.filter(({ performance }) => performance !== undefined);
  const costs = runs.flatMap(({ performance, stats: { servers } }) =>
    performance!.costs.map((cost) => ({ ...cost, servers })),
  );
  return {
    runs: runs.length,
    costs: [...Map.groupBy(costs, ({ op, servers }) => `${op} ${servers}`).values()]
      .filter(({ length }) => length >= SAMPLES_MIN)
      .map(summarizeCosts)
      .sort((a, b) => a.servers - b.servers),
    limits: keepNearest(
      runs.flatMap(({ token, performance }) => performance!.limits.map((use) => ({ ...use, token }))),
    ),
    budgets: keepNearest(runs.flatMap(budgetRowsOf)),
  };
}
