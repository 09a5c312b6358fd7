/** The schema of the kill matrix, which `raftlab mutants --json FILE` writes. docs/internals/bank.md explains it. */
import * as z from "zod";
import { cellSchema, count, firstKillSchema, ms } from "./cell";
import { UNTIL } from "./until";

const playedSchema = z.strictObject({
  runs: count,
  cpuMs: ms,
  cells: z.array(cellSchema),
});

const mutantSchema = playedSchema.extend({
  name: z.string(),
  lab: z.string(),
  sin: z.string(),
  source: z.string(),
  /** If set, the reason why no test is required to kill this mutant. */
  indistinguishable: z.string().optional(),
  /** The number of runs that failed before the measurement stopped. */
  kills: count.default(0),
  first: firstKillSchema.optional(),
  /** The name of the test that kills the mutant in the least CPU time. */
  cheapest: z.string().optional(),
  /**
   * Whether the classic scenarios alone kill the mutant: with only their first seed (`oneSeed`), and with all seeds
   * (`all`).
   */
  classic: z.strictObject({ oneSeed: z.boolean(), all: z.boolean() }),
});

/** A correct program, which may be the reference. A `kill` in one of its cells is a false alarm. */
const variantSchema = playedSchema.extend({ name: z.string(), way: z.string() });

const scenarioSchema = z.strictObject({
  lab: z.string(),
  scenario: z.string(),
  title: z.string(),
  classic: z.boolean(),
  /** The number of mutants that ran in this scenario, and the number that it killed. */
  mutants: count,
  kills: count,
  /** The mutants that only this scenario kills. */
  onlyKillerOf: z.array(z.string()),
  runs: count,
  cpuMs: ms,
});

const totalsSchema = z.strictObject({
  mutants: count,
  /** The number of mutants that must be killed: all except the indistinguishable ones. */
  owed: count,
  killed: count,
  survivors: z.array(z.string()),
  /** Mutants that were killed by so few runs that it may have been luck. Filled in only with `--until third`. */
  seldom: z.array(z.string()).default([]),
  indistinguishable: z.array(z.string()),
  /** How many of the `owed` mutants the classic scenarios alone kill. */
  classic: z.strictObject({ oneSeed: count, all: count }),
  /** The median and maximum CPU time until a mutant's first kill. */
  firstKillCpuMs: z.strictObject({ median: ms, max: ms }),
  right: count,
  rightRuns: count,
  falseAlarms: count,
  /** The number of runs of correct programs that had no verdict. */
  unknown: count,
  faults: count,
  runs: count,
  cpuMs: ms,
});

export const matrixSchema = z.strictObject({
  format: z.literal("raftlab/mutants/1"),
  kit: z.strictObject({ version: z.string(), hash: z.string(), nodeMajor: count }),
  seeds: z.strictObject({ choice: z.string(), base: count }),
  /** The stopping rule; see until.ts. */
  until: z.enum(UNTIL),
  /** The law that was disabled. */
  without: z.string().optional(),
  /** If only some scenarios ran, a description of which ones. */
  only: z.string().optional(),
  exitCode: count.max(3),
  totals: totalsSchema,
  mutants: z.array(mutantSchema),
  variants: z.array(variantSchema),
  scenarios: z.array(scenarioSchema),
  /**
   * For each law, the mutants that it caught first (`first`), and the mutants that survive when it is disabled
   * (`only`).
   */
  canaries: z
    .array(z.strictObject({ law: z.string(), first: z.array(z.string()), only: z.array(z.string()) }))
    .optional(),
});

export type Matrix = z.infer<typeof matrixSchema>;
export type MutantRow = Matrix["mutants"][number];
export type VariantRow = Matrix["variants"][number];
export type Column = Matrix["scenarios"][number];
export type Canary = NonNullable<Matrix["canaries"]>[number];

/** Whether the tests must kill a mutant. */
export function isOwed({ indistinguishable }: Pick<MutantRow, "indistinguishable">): boolean {
  return indistinguishable === undefined;
}
