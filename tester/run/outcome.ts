/** A run's outcome and its warnings. outcome-schema.ts documents the fields. */
// Import only the schemas' types, so that a child process doesn't load zod.
import type * as z from "zod";
import { BYTES_AN_EVENT } from "./limits";
import type { outcomeSchema, statsSchema, verdictSchema } from "./outcome-schema";

export type Verdict = z.infer<typeof verdictSchema>;

export type RunStats = z.infer<typeof statsSchema>;

/** A pure function of the submission, scenario, seed and edits, except for `cpuMs`. */
export type RunOutcome = z.infer<typeof outcomeSchema>;

/**
 * The exit codes (docs/internals/determinism.md#verdicts). With several outcomes, the worst wins: 3, then 1, 2 and 0.
 */
export const EXIT = { pass: 0, fail: 1, "not-started": 1, unknown: 2, testerError: 3 } as const;

export function worstExitCode(codes: readonly number[]): number {
  return [EXIT.testerError, EXIT.fail, EXIT.unknown].find((each) => codes.includes(each)) ?? EXIT.pass;
}

/** Setting up a run costs about as much as this many events. */
const EVENTS_A_RUN = 500;

/** Returns what a run cost, in events. That is the same on every machine, and with or without debugging output. */
export function workOf({ stats: { events, bytes }, prints = 0 }: RunOutcome): number {
  return EVENTS_A_RUN + events - prints + bytes / BYTES_AN_EVENT;
}

/** A warning with the run that shows it. */
type SeenWarning = NonNullable<RunOutcome["warnings"]>[number] & { token: string };

export function firstOfEachLine(all: readonly SeenWarning[]): SeenWarning[] {
  return all.filter((one, i) => all.findIndex(({ file, line }) => file === one.file && line === one.line) === i);
}

export function warningsIn(runs: readonly RunOutcome[]): SeenWarning[] {
  return firstOfEachLine(
    runs.flatMap(({ token, warnings = [] }) => warnings.map((each) => ({ ...each, token: each.token ?? token }))),
  );
}
