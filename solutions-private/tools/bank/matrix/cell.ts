/** A cell of the kill matrix: the result of one program in one scenario. */
import * as z from "zod";

export const count = z.number().int().nonnegative();
export const ms = z.number().nonnegative();

/** A kill: a run that the program failed. */
const killSchema = z.strictObject({
  /** The seed's position among the scenario's seeds, starting at 1. */
  number: count,
  seed: count,
  /** If the run itself passed but a follow-up audit or search failed, the edits of that follow-up. */
  edits: z.string().optional(),
  /** The law that was broken, or `runaway` if the watchdog killed the run for using too much CPU time or memory. */
  law: z.string(),
  what: z.string(),
  /** CPU time of the scenario's runs up to and including this one. */
  cpuMs: ms,
});

export const cellSchema = z.strictObject({
  lab: z.string(),
  scenario: z.string(),
  /** The number of runs. A cell may stop at its first kill. */
  runs: count,
  kills: count.default(0),
  cpuMs: ms,
  /** The number of runs without a verdict. They don't count as kills. */
  unknown: count,
  kill: killSchema.optional(),
  /** The kit's internal error, if there was one. */
  fault: z.string().optional(),
});

/** A program's first kill. `runs` and `cpuMs` count the runs of all scenarios up to and including the failing one. */
export const firstKillSchema = killSchema.extend({ lab: z.string(), scenario: z.string(), runs: count });

export type Cell = z.infer<typeof cellSchema>;
export type FirstKill = z.infer<typeof firstKillSchema>;

/** Returns a test's full name, such as `2a/initial-election`. */
export function nameOfCell({ lab, scenario }: Pick<Cell, "lab" | "scenario">): string {
  return `${lab}/${scenario}`;
}

export function nameOfTest({ lab, name }: { lab: string; name: string }): string {
  return `${lab}/${name}`;
}
