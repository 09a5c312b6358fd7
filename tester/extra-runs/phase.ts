/** A phase is one stage of the extra runs that follow a passing run. phases.ts lists them in order. */
import type { Scenario } from "../course/scenario";
import type { Bootable } from "../engine/runtime/mailbox";
import type { FollowUpPlan } from "../run/child/child-messages";
import type { RunOutcome } from "../run/outcome";
import type { Run } from "../run/run-once";
import type { RunOptions } from "../run/run-options";
import type { Suspicions } from "./suspicions";

export interface PhaseContext {
  loaded: Bootable;
  scenario: Scenario;
  /** The run that the extra runs follow. */
  passed: Run;
  options: RunOptions & FollowUpPlan & { suspicions: Suspicions };
}

interface PhaseResults {
  /** The runs that didn't pass, and that `Suspicions` has charged. */
  failed: Run[];
  runs: number;
  /** The token of a run that was cut short. */
  unfinished?: string | undefined;
  /** Statistics to copy into the final outcome. */
  reported?: Pick<RunOutcome, "auditGoals" | "locks">;
}

export interface Phase {
  /** Whether it has anything to play after this run. */
  applies(context: PhaseContext): boolean;
  /** Whether a grade plays it even after an earlier phase has failed, to find each family of faults that fails. */
  followsFailures?: true;
  /** Whether its failures cost points, as they do by default. Otherwise the first one is a warning. */
  costsPoints?(scenario: Scenario): boolean;
  play(context: PhaseContext): Promise<PhaseResults>;
}

/** Thrown as a run begins, if the request wants no more of them. */
export class Stopped extends Error {}

/** Returns undefined if the work was stopped. */
export function unlessStopped<T>(work: Promise<T>): Promise<T | undefined> {
  return work.catch((error: unknown) => {
    if (error instanceof Stopped) return undefined;
    throw error;
  });
}

export function zeroOrOne(run: Run | undefined): Run[] {
  return run === undefined ? [] : [run];
}
