/** How one run ended. Its fields are described with their schema. */
// Types only: the child that makes these needn't load the schema's library.
import type * as z from "zod";
import type { outcomeSchema, statsSchema, verdictSchema } from "./outcome-schema";

/** `unknown` never counts as pass. */
export type Verdict = z.infer<typeof verdictSchema>;

export type RunStats = z.infer<typeof statsSchema>;

/** A pure function of (submission, scenario, seed, edits), but for `cpuMs`. */
export type RunOutcome = z.infer<typeof outcomeSchema>;

/** Exit codes (docs/internals/determinism.md#verdicts): of several outcomes the worst counts, 3 > 1 > 2 > 0. */
export const EXIT = { pass: 0, fail: 1, "not-started": 1, unknown: 2, testerError: 3 } as const;
