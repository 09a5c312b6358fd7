/** The arguments that define a run. */
import type { Scenario } from "../course/scenario";
import type { Bootable, Mailbox } from "../engine/runtime/mailbox";
import type { TraceEvent } from "../engine/trace/event";
import type { Inspected } from "../engine/trace/inspected";
import type { Trace } from "../engine/trace/trace";
import type { Guess } from "./child/child-messages";

export type RunArguments = [loaded: Bootable, scenario: Scenario, seed: number, edits: string, options?: RunOptions];

/**
 * The server that is handling an event, and the virtual time. The watchdog reports these if the event never finishes.
 */
interface HandledEvent {
  server: number;
  atUs: number;
}

/** Wraps a realm's mailbox to observe each event. It must not change anything. */
export type MailboxWrapper = (realm: Mailbox, trace: Trace) => Mailbox;

/**
 * The options of a run. Most of them only observe the run. Those that disable a law, continue past a violation, name a
 * guess or share realms can change it.
 */
export interface RunOptions {
  watch?: HandledEvent | undefined;
  /** Whether to use the program's shared realms, which it must have. run-once.ts says when a failure counts there. */
  isShared?: boolean | undefined;
  /** Whether a passing run's outcome may have an empty `traceHash`. */
  skipsHash?: boolean | undefined;
  /** Whether the trace is only an outline (`Trace`). A run that fails must then be played again. */
  isOutlined?: boolean | undefined;
  /** A law or demand to disable, in order to measure what it catches. Such a run is never used for a verdict. */
  without?: string | undefined;
  /**
   * The time of the run's violation, if the run should continue past it (extra-runs/harm.ts). It then fails only on a
   * wrong result or a missed deadline, and its deadlines are extended.
   */
  continuesFromUs?: number | undefined;
  /** The events of the same run without its power cut. The run then starts at the cut, from the saves among them. */
  beforePowerCut?: readonly TraceEvent[] | undefined;
  /** Whether a run passes if it breaks only laws that the program's course doesn't check. */
  ignoresUnchecked?: boolean | undefined;
  // Set if the run plays a list of steps that the shrinker is trying.
  guess?: Guess | undefined;
  /** The debugger's hook. */
  wrapMailbox?: MailboxWrapper | undefined;
  /** Collects each server's Raft fields after every event. */
  states?: Inspected[] | undefined;
  /** Called with each run's edits before it starts, so that the watchdog knows which run exceeded a limit. */
  begins?: ((edits: string) => void) | undefined;
  /** Called whenever the run has done enough work to get more CPU time. */
  onProgress?: (() => void) | undefined;
  /** Called with the trace so far, every few hundred events. */
  onEvents?: ((events: readonly TraceEvent[]) => void) | undefined;
}
