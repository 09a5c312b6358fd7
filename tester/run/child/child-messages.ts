import type { Program } from "../../engine/realm/program";
import type { BranchTimes } from "../branch-log";
import type { Choices } from "../choices";
import type { Extent } from "../extent";
import type { RunOutcome } from "../outcome";
import type { Inspected } from "../../engine/trace/inspected";
import type { Situation } from "../situations";
import type { OwnScript } from "../../course/scenario";
import type { RunName } from "../../course/run-name";

/** When the reply should include the run's trace as JSONL. */
type TracePolicy = "never" | "unless passed" | "always";

/** A request for one run. */
export interface RunRequest extends RunName {
  trace: TracePolicy;
  /** The maximum length of the trace, in characters. A longer trace is omitted. */
  traceMax?: number;
  /** Requests the alternative choices in the run's first `within` events. */
  choices?: { within: number; mayCrash: boolean };
  /** Requests the run's size. */
  extent?: true;
  /** Requests the situations that the cluster reached. */
  situations?: true;
  /**
   * Requests follow-up runs if this one passes (follow-up.ts). The reply may then describe the same seed with different edits.
   */
  followsUp?: true | undefined;
  /** Requests the branch coverage of the run and its follow-ups. */
  branches?: true | undefined;
  /** A law or demand to disable. */
  without?: string | undefined;
  /** Requests each server's Raft fields after every event. They are sent only along with the trace, or if `trace` is `never`. */
  inspects?: true;
}

/** The reply for a finished run. */
export interface RunReply {
  outcome: RunOutcome;
  trace?: string | undefined;
  choices?: Choices | undefined;
  extent?: Extent | undefined;
  situations?: Situation[] | undefined;
  /** The start time of each random fault. Sent along with `situations`. */
  faultsAtUs?: number[] | undefined;
  branches?: BranchTimes | undefined;
  states?: Inspected[] | undefined;
}

/**
 * A message from the parent to a child. `load` is sent first, and again whenever the program changes. `run` starts a run; a child
 * executes one run at a time.
 */
export type ToChild =
  | { kind: "load"; program: Program }
  /** `own` carries a student's own scenario, which isn't built into the child. `scope` is the parent's scope. */
  | { kind: "run"; request: RunRequest; scope?: string; own?: OwnScript | undefined };

/** A child's reply to its parent, one per `run`. */
export type FromChild =
  | { kind: "reply"; reply: RunReply; residentMb: number }
  /** V8 couldn't load the submission's script. `text` is V8's error. */
  | { kind: "unloadable"; text: string }
  /** The kit itself threw an error, so there is no verdict. */
  | { kind: "fault"; text: string };

/** Sent by a child before its reply: the requested run has passed, and a run with these edits is starting. */
export interface FollowUpBegins {
  kind: "follow-up";
  edits: string;
}

/** The two-way pipe for messages, one line of JSON each. */
export const MESSAGE_FD = 3;

/** The maximum size of a message. The longest traces are about 20 MB. */
export const MESSAGE_MAX_BYTES = 256 * 1_048_576;

/**
 * How a child is monitored. `plain`: not monitored. `watched`: a thread reports the current position in the code (watcher.ts).
 * `announced`: the child reports before each event, for sandboxes that don't allow a debugger.
 */
export type Mode = "plain" | "watched" | "announced";

/** A position report. A child that repeats a run writes these to {@link POSITION_FD}, one line of JSON each. */
export interface PositionReport {
  /** The running server, or −1 before the first event. `atUs` is the virtual time of its event. */
  server: number;
  atUs: number;
  /** The known stack frames in the compiled script, innermost first. Set once the watcher has sampled them. */
  frames?: string[] | undefined;
  /** Set if the run is slow but still advancing from event to event, so no single server or line is to blame. */
  goesOn?: true | undefined;
}

/** The pipe for a monitored child's position reports. */
export const POSITION_FD = 4;
/** The maximum size of a position report. */
export const POSITION_MAX_BYTES = 65_536;
