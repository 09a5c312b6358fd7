/**
 * The options of a suite, which runs a list of tests on one submission, and the listener that receives its progress.
 */
import type { RunName } from "../../course/run-name";
import type { SeedSchedule, SeedChoice } from "../../course/tiers";
import type { Program } from "../../engine/runtime/program";
import type { Wait } from "../child/long-wait";
import type { TypecheckOptions } from "../gate/typecheck";
import type { EarlyRun } from "../order/early-runs";
import type { Chooser } from "../order/first-failure";
import type { PlannedScenario } from "../order/tally";
import type { Problem, ScenarioResult } from "../result";
import type { Runner } from "../runner";
import type { Confinement } from "../sandbox/sandbox";
import type { SavedRunResults } from "./saved-runs";

/**
 * Picks one of a lab part's failures, and adds its counterexample. Searches with `runner` (which it may close), using
 * at most `cpuMs`. Returns undefined if it finds none.
 */
export type FailureShrinker = (
  failed: readonly ScenarioResult[],
  runner: Runner,
  cpuMs: number,
) => Promise<ScenarioResult | undefined>;

/** The program that a suite tests. */
interface SuiteSubject {
  /** The submission's folder. */
  impl: string;
  /** The submission's protocol. Defaults to each lab part's own. */
  protocol?: string;
  /** Extra environment variables for the program. */
  environment?: Readonly<Record<string, string>> | undefined;
  /**
   * A program that has already been compiled and type-checked (gate/gate.ts). All scenarios must then have its role.
   */
  gated?: Program;
}

/** Which runs a suite plays, and how they earn points. */
export interface SuiteGrading {
  scenarios: readonly PlannedScenario[];
  seeds: SeedChoice;
  /** The first seed, unless `seeds` is a range. */
  base: number;
  /** Returns a scenario's seeds. Overrides `seeds` and `base`. */
  scheduleOf?: (scenario: PlannedScenario) => SeedSchedule;
  /**
   * The edits (changes to the schedule) for every run, or `""` for none. If this is set at all, passing runs get no
   * follow-ups: extra runs with injected faults.
   */
  edits?: string;
  /** Whether to run a scenario's remaining seeds after one fails. */
  keepGoing: boolean;
  /** Whether the grade tier plays only as many walks as the quick one. */
  walksLess?: boolean | undefined;
}

/** How a suite's runs are executed, and when it stops early. */
interface SuiteExecution {
  jobs: number;
  /** An existing runner for {@link gated}. The suite closes it only when it cancels runs. */
  runner?: Runner;
  /** The sandbox and limits of child processes. The default is no sandbox. */
  confinement?: Confinement;
  signal?: AbortSignal;
  /** Called with each result. Returning true stops the suite and skips the remaining scenarios. */
  endsAfter?: ((result: ScenarioResult) => boolean) | undefined;
  /**
   * Once this returns true, only the verdicts of the tests matter. Failures have no trace, audits may be skipped, and
   * the suite stops if its failed runs take long.
   */
  needsOnlyScore?: (() => boolean) | undefined;
}

/** What a suite records besides the verdicts. */
interface SuiteRecording {
  /** Whether to keep the traces of passing runs too. */
  traceAlways?: boolean | undefined;
  /** The longest trace that a failed run keeps, in characters. The default depends on the language. */
  traceMax?: number | undefined;
  /** Whether a passing run needs its trace's hash. By default, each does. */
  needsHash?: ((scenario: string, seed: number) => boolean) | undefined;
  /** Whether to record the abstract states that each run reaches, for thoroughness.ts. */
  notesAbstractStates?: boolean;
  /** Whether to record branch coverage. */
  notesBranches?: true;
}

/** Which failure a command shows first, and in how much detail. */
interface SuiteDisplay {
  /** Whether the user sees only one failure and the score, so that work on anything else would be wasted. */
  isOneScreen?: boolean;
  /** The saved runs that failed in earlier commands (saved-runs.ts). Only the listener learns how they end. */
  savedRuns?: readonly RunName[];
  /** Runs to execute first, in this order. */
  early?: readonly EarlyRun[];
  /**
   * Picks the failure for the listener's `early`, once an early run or a test has failed. With it, the tests' own runs
   * come before their audits and walks.
   */
  chooseFirst?: Chooser | undefined;
  /** Called once for each lab part with failures, after its last scenario. */
  shrink?: FailureShrinker | undefined;
  /**
   * Which results get the servers' fields and the executed lines. Recording them takes a second run, so a listener that
   * shows only one failure asks for it.
   */
  inspects?: "failed" | "all" | "on request" | undefined;
}

export interface SuiteOptions extends SuiteSubject, SuiteGrading, SuiteExecution, SuiteRecording, SuiteDisplay {}

/** A suite's options, plus the functions that execute its runs. */
export interface SuiteJob extends SuiteOptions, Pick<TypecheckOptions, "checker"> {
  /** Called before the submission is compiled, with the number of runs that can start at once. */
  prepare?: (runs: number) => void;
  /** Creates a program's runner. The suite closes it. */
  newRunner: (program: Program, confinement: Confinement) => Runner;
}

/** Adds the servers' fields and the executed lines to a result, by repeating its shown run. */
export type Inspect = (result: ScenarioResult) => Promise<ScenarioResult>;

/**
 * Receives a suite's progress. Results arrive in scenario order, regardless of which finishes first. The suite waits
 * for a call that returns a promise.
 */
export interface SuiteListener {
  /** Called once, before any result, if the code has errors. In that case, no scenario results count. */
  problems?(problems: Problem[]): void;
  /** Called before any result, if the build or the type check finds likely mistakes. */
  warnings?(warnings: Problem[]): void;
  /** Called before any result of their lab parts, whenever saved runs were replayed. */
  savedRuns?(results: SavedRunResults, program: Program, inspect: Inspect): unknown;
  /** Called with the failure that `chooseFirst` picks, before the result of any failed test. */
  early?(failure: ScenarioResult, program: Program, inspect: Inspect): unknown;
  scenario?(result: ScenarioResult, program: Program, inspect: Inspect): unknown;
  /** Called again for a failed scenario, with its counterexample. */
  shrunk?(result: ScenarioResult, program: Program): void;
  /** `total` shrinks when a scenario stops early, and grows when one misses a goal. */
  progress?(done: number, total: number): void;
  /** Called regularly by a suite with child processes: with a run that has taken seconds, or else with undefined. */
  waiting?: ((wait: Wait | undefined) => void) | undefined;
}

/** A suite's options, and what follows from them for its tests of one role (Raft alone, or a service on top of it). */
export interface RoleJob extends SuiteJob {
  /** Whether the suite does all the runs that a grade needs: spare seeds, and the audits after a failed one. */
  takesSpares: boolean;
}

/** Whether the suite uses a preset number of seeds (a tier), and doesn't measure the points. */
export function isQuick({ seeds, takesSpares }: RoleJob): boolean {
  return seeds.kind === "tier" && !takesSpares;
}

/** Whether a quick command has shown its failure, so that the remaining runs only serve its count of the tests. */
export function needsOnlyCounts(job: RoleJob): boolean {
  return isQuick(job) && job.needsOnlyScore?.() === true;
}
