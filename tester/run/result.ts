/** The types of a suite's results: one result per scenario, and the kit that produced them. */
import type { Problem } from "../submission/compiler/problem";
import type { Code } from "../engine/runtime/program";
import type { Inspected } from "../engine/trace/inspected";
import type { Coverage } from "./coverage";
import type { RunOutcome, Verdict } from "./outcome";
import type { TestScore } from "../score/test-score";

export type { Problem } from "../submission/compiler/problem";

/** Identifies everything other than the submission that a run's trace depends on. */
export interface KitIdentity {
  version: string;
  /** The hex SHA-256 of everything that affects a verdict. */
  hash: string;
  nodeMajor: number;
  /** The hash of each lab part, by name. */
  labs?: Record<string, string> | undefined;
}

/** What identifies a test in a result. */
export interface ScenarioCard {
  lab: string;
  /** The scenario's name, which is its file name. */
  scenario: string;
  title: string;
  /** The test's share of the lab part's 100 points. */
  points: number;
}

/** A smaller run that fails in the same way. */
export interface SmallerRun {
  token: string;
}

/**
 * A test's verdict and its runs, sorted by seed. A pass has at least one run. The verdict is the worst of the runs'
 * verdicts, in this order: fail, not-started, unknown, pass. Without --keep-going, the list ends at the first run that
 * costs the test its points.
 */
export type JudgedRuns =
  | { verdict: "pass"; runs: [RunOutcome, ...RunOutcome[]] }
  | { verdict: Exclude<Verdict, "pass">; runs: RunOutcome[] };

/** The result of one scenario over all its seeds. */
export type ScenarioResult = ScenarioFacts & JudgedRuns;

interface ScenarioFacts extends ScenarioCard, TestScore {
  smaller?: SmallerRun | undefined;
  seedsPlanned: number;
  /**
   * The run to show: the lowest seed with the worst verdict, preferring the test's own runs over audits and walks.
   * Absent if no run finished.
   */
  shown?: RunOutcome | undefined;
  /** The trace of `shown` as JSONL. Usually absent if it passed. */
  trace?: string | undefined;
  /** If that trace was too long to keep: the limit that it exceeds, in characters. */
  traceExceeds?: number | undefined;
  /** If that run got stuck: its trace up to the first seconds of the wait, as JSONL. */
  beginning?: string | undefined;
  /** Each server's Raft fields during `shown`, if requested and available. */
  states?: Inspected[] | undefined;
  /** Set if the suite records `states` only when its listener asks for them. */
  canInspect?: true | undefined;
  /** The code whose branches `states` refers to. */
  code?: Code | undefined;
  /** The abstract states that each of `runs` reached, if requested. */
  abstractStates?: number[][] | undefined;
  /** False if the scenario was canceled before all its seeds ran. */
  isComplete: boolean;
  /** The time during which at least one of its runs was executing. Time in the queue doesn't count. */
  wallMs: number;
}

export interface SuiteResult {
  /** The submission's folder, as given by the caller. */
  impl: string;
  /** The hex SHA-256 of the submission's files. Absent if it didn't compile. */
  submissionHash?: string | undefined;
  /** Problems that prevented testing, such as type errors or missing files. `scenarios` is then empty. */
  problems: Problem[];
  /** The warnings of the programs' builds, if there are any. */
  buildWarnings?: Problem[];
  scenarios: ScenarioResult[];
  /** The branch coverage of each role, if requested. */
  coverage?: Coverage[];
  /** The number of scenarios skipped because of an earlier result (`endsAfter` in suite.ts). */
  leftOut?: number;
  /** Set if they were skipped because the failed runs had taken long. */
  hasTakenLong?: true;
  isInterrupted: boolean;
  /** An internal error in the kit, as a message or a stack trace. */
  fault?: string;
  /** Set if the fault is no bug in the kit: the kit doesn't support the code, or the machine has a problem. */
  faultCause?: "gap" | "machine";
  wallMs: number;
}
