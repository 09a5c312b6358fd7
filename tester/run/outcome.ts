/** A run's outcome and its warnings. outcome-schema.ts documents the fields. */
// Import only the schemas' types, so that a child process doesn't load zod.
import type * as z from "zod";
import { filterEdits, parseEdits } from "../engine/trace/edit";
import type { Violation } from "../laws/violation";
import { BYTES_PER_EVENT } from "./limits";
import type { outcomeSchema, statsSchema, verdictSchema } from "./outcome-schema";

export type Verdict = z.infer<typeof verdictSchema>;

export type RunStats = z.infer<typeof statsSchema>;

/** A pure function of the submission, scenario, seed and edits, except for `cpuMs`. */
export type RunOutcome = z.infer<typeof outcomeSchema>;

/** Whether the run got as far as an audit, or is a walk. */
export function isExtraRun({ edits, auditedAtUs }: Pick<RunOutcome, "edits" | "auditedAtUs">): boolean {
  return auditedAtUs !== undefined || filterEdits(parseEdits(edits), "walk").length > 0;
}

/** Whether the run failed because too many of its failovers were slow. No single election shows that. */
export function missesRate({ violation, failovers }: Pick<RunOutcome, "violation" | "failovers">): boolean {
  return violation?.law === "leader" && failovers !== undefined;
}

/**
 * The exit codes (docs/internals/determinism.md#verdicts). With several outcomes, the worst wins: 3, then 1, 2 and 0.
 */
export const EXIT = { pass: 0, fail: 1, "not-started": 1, unknown: 2, testerError: 3 } as const;

export function worstExitCode(codes: readonly number[]): number {
  return [EXIT.testerError, EXIT.fail, EXIT.unknown].find((each) => codes.includes(each)) ?? EXIT.pass;
}

/** Setting up a run costs about as much as this many events. */
const SETUP_COST_EVENTS = 500;

/** Returns what a run cost, in events. That is the same on every machine, and with or without debugging output. */
export function workOf({ stats: { events, bytes }, prints = 0 }: RunOutcome): number {
  return SETUP_COST_EVENTS + events - prints + bytes / BYTES_PER_EVENT;
}

export type Harm = NonNullable<RunOutcome["harm"]>;

/** A law costs points without any harm once this many independent audits and walks of one seed have broken it. */
export const REPEATS_MIN = 3;

/** Whether the run is an audit or a walk whose violation, taken alone, costs no points. */
export function isHarmless({ harm }: Pick<RunOutcome, "harm">): boolean {
  return harm === "none";
}

export type OutcomeWarning = NonNullable<RunOutcome["warnings"]>[number];

/** A warning with the run that shows it. */
export type SeenWarning = OutcomeWarning & { token: string };

/** Returns the warning for an audit or a walk that broke a law without harm. */
export function harmlessWarning({ law, title }: Pick<Violation, "law" | "title">, token: string): SeenWarning {
  return { law, text: `an extra run broke the law "${title}", but the tester saw no harm.`, token };
}

/**
 * Ranks a warning, the most serious first: a failed extra run, a broken law, an extra run without a result (its token
 * has edits, after a `+`), and last a remark on the code.
 */
function harmRank({ isFailure, law, token }: SeenWarning): number {
  return [isFailure === true, law !== undefined, token.includes("+"), true].indexOf(true);
}

/** Sorts warnings by their harm. Of those with the same harm, it keeps the first about each source line and law. */
export function distinctWarnings<Warning extends SeenWarning>(all: readonly Warning[]): Warning[] {
  const sorted = all.toSorted((a, b) => harmRank(a) - harmRank(b));
  const keys = sorted.map((each) => JSON.stringify([each.file, each.line, each.law, harmRank(each)]));
  return sorted.filter((_, i) => keys.indexOf(keys[i]) === i);
}

export function collectWarnings(runs: readonly RunOutcome[]): SeenWarning[] {
  return distinctWarnings(
    runs.flatMap(({ token, warnings = [] }) => warnings.map((each) => ({ ...each, token: each.token ?? token }))),
  );
}
