/** The messages between the tester and the sandboxed child processes that execute its runs. */
import type { Program } from "../../engine/runtime/program";
import type { BranchTimes } from "../branch-log";
import type { BusyNode } from "../busy-node";
import type { RunChoices } from "../choices";
import type { RunSize } from "../run-size";
import type { RunOutcome } from "../outcome";
import type { Inspected } from "../../engine/trace/inspected";
import type { AbstractState } from "../abstract-states";
import type { OwnScript } from "../../course/scenario";
import type { RunName } from "../../course/run-name";

/** When the reply should include the run's trace as JSONL. */
type TracePolicy = "never" | "unless passed" | "always";

/**
 * Which follow-ups come after a passing run. A follow-up is an extra run: an audit, which injects faults into a replay
 * of the run, or a walk, which injects random faults from the start.
 */
export interface FollowUpPlan {
  /**
   * With `all`, the remaining audits and the walks still run after an audit has failed. A grade needs that, because it
   * counts each family of faults (crashes, outages, ...) that fails.
   */
  audits: "until one fails" | "all";
  /** The budget of the walks. A grade's budget starts with the same walks as the quick one. */
  walks: "quick" | "grade";
  /** Whether a grade's walks follow after a warning, to tell the student whether it would cost points. */
  checksWarnings?: boolean | undefined;
  /** Whether the walks and situations are played even if they go beyond the course's scope. */
  goesBeyond?: boolean | undefined;
  /** The number of the first follow-up that isn't run, counted from 1. */
  stopsBefore?: number | undefined;
}

/** The follow-ups of a student's usual command. */
export const QUICK_FOLLOW_UPS: FollowUpPlan = { audits: "until one fails", walks: "quick", checksWarnings: true };

/** A run, and the data that its reply should have. `resolveRequest` in handle-request.ts fills in the defaults. */
export interface RunRequest extends RunName {
  trace: TracePolicy;
  /** The maximum length of the trace, in characters. A longer trace is omitted. */
  traceMax?: number | undefined;
  /** Requests the points in the run's first `within` events at which it could have gone differently. */
  choices?: { within: number; mayCrash: boolean };
  /** Set for a list of steps that the shrinker tries. The reply then has only a brief outcome, and `played`. */
  guess?: Guess;
  /**
   * Requests a check of whether a violation does real harm (harm.ts). Audits and walks always get it; this extends it
   * to another run, such as a shrunk copy of one.
   */
  asExtraRun?: true | undefined;
  /** Requests the run's size. */
  runSize?: true;
  /** Requests the abstract states that the run reached. */
  abstractStates?: true | undefined;
  /** Requests audits and walks if this run passes. If one of them fails, the reply describes that run instead. */
  followUpPlan?: FollowUpPlan | undefined;
  /**
   * Set if a later request will probably ask for this run's follow-ups. The child then caches the run (passed-runs.ts).
   */
  awaitsFollowUps?: true | undefined;
  /** Requests the branch coverage of the run and its follow-ups. */
  branches?: true | undefined;
  /** Allows an empty `traceHash` if the run passes, which saves serializing its trace. */
  skipsHash?: true | undefined;
  /**
   * Requests that the servers share realms (JavaScript contexts), which is faster. If fresh realms don't repeat a
   * failure exactly, the child reports a fault.
   */
  isShared?: true | undefined;
  /** A law or demand to disable. */
  without?: string | undefined;
  /**
   * Requests each server's Raft fields after every event. Unless `trace` is `never`, they are sent only if the trace
   * is.
   */
  inspects?: true;
}

export interface RunReply {
  outcome: RunOutcome;
  trace?: string | undefined;
  /** If a requested trace is omitted: the limit that it exceeds, in characters. */
  traceExceeds?: number | undefined;
  /**
   * If the run got stuck and its trace is omitted: the trace up to the first seconds of the wait. The trace's hash
   * doesn't cover it.
   */
  beginning?: string | undefined;
  choices?: RunChoices | undefined;
  /** For a guess: the text of the steps that applied, and whether its final check seems unmet. */
  played?: { applied: string; isStuck: boolean } | undefined;
  runSize?: RunSize | undefined;
  abstractStates?: AbstractState[] | undefined;
  /** The start time of each random fault. Sent along with `abstractStates`. */
  faultsAtUs?: number[] | undefined;
  branches?: BranchTimes | undefined;
  states?: Inspected[] | undefined;
}

/** A message from the parent to a child. `load` comes first, and again whenever the program changes. */
export type ToChild =
  | { kind: "load"; program: Program }
  /**
   * A child executes one run at a time. `own` carries a student's own scenario, which isn't built into the child.
   * `scope` passes on the submission's scope.
   */
  | { kind: "run"; request: RunRequest; scope?: string; own?: OwnScript | undefined };

/** A child's reply to its parent, one per `run`. */
export type FromChild =
  | { kind: "reply"; reply: RunReply; residentMb: number }
  /** V8 couldn't load the submission's script. `text` is V8's error. */
  | { kind: "unloadable"; text: string }
  /** The kit itself threw an error, so there is no verdict. */
  | { kind: "fault"; text: string };

/** A message that a child sends before its reply. */
export type Notice =
  /** The requested run has passed, and a run with these edits is starting. */
  | { kind: "follow-up"; edits: string }
  /** The current run has done enough work to get more CPU time (limits.ts). */
  | { kind: "progress" }
  /** The request is taking a while, and its current run makes progress. */
  | { kind: "busy"; busy?: BusyNode | undefined };

/** The two-way pipe for messages, one line of JSON each. */
export const MESSAGE_FD = 3;

/** The maximum size of a message. The longest traces are about 20 MB. */
export const MESSAGE_MAX_BYTES = 256 * 1_048_576;

/**
 * How a child is monitored. `plain`: not monitored. `watched`: a thread reports the current position in the code
 * (watcher.ts). `announced`: the child reports before each event, for sandboxes that don't allow a debugger.
 */
export type Mode = "plain" | "watched" | "announced";

/** The position of a monitored run. The child writes these to {@link POSITION_FD}, one line of JSON each. */
export interface PositionReport {
  /** The running server, or −1 before the first event. `atUs` is the virtual time of its event. */
  server: number;
  atUs: number;
  /** The known stack frames in the compiled script, innermost first. Set once the watcher has sampled them. */
  frames?: string[] | undefined;
  /**
   * Set if the run may still be making progress, as opposed to being stuck in this event. No server or line is then to
   * blame for a timeout.
   */
  goesOn?: true | undefined;
}

export const POSITION_FD = 4;
export const POSITION_MAX_BYTES = 65_536;

/** Marks a run as a guess of the shrinker. Its outcome is no verdict. */
export interface Guess {
  /** How long the final check may take before the run counts as stuck. By default, it gets its whole time limit. */
  stuckAfterMs?: number | undefined;
}
