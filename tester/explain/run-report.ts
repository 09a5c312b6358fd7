/**
 * The report on a run: its outcome, its diagnosis, and the texts of its failure, which wording/failure.ts writes. The
 * terminal, the timeline page, report files and grades all show those texts. `Shown` is text that is safe to print.
 */
import type { Displayed } from "../base/text/displayed";
import type { Shown } from "../base/text/shown";
import type { Violation } from "../laws/violation";
import type { RunOutcome } from "../run/outcome";
import type { Diagnosis } from "./diagnosis";

/** The first rule of the protocol that was broken, or that may have been. */
export interface FirstBrokenRule {
  /** False if the events only suggest that the rule was broken, and don't prove it. */
  isCertain: boolean;
  /** The number and the time of the event that shows the mistake. */
  n: number;
  at: Shown;
  what: Shown;
  /** Whether `what` adds anything to the violation's own message. */
  addsInformation: boolean;
}

/** The text of a failure report. A field is empty if there is nothing to say. */
export interface Failure {
  /** The law's title and source. */
  title: Shown;
  /** The time and the servers: `at 1.204 s, S0 and S2`. */
  place: Shown;
  violation: Displayed<Violation>;
  /** The key for grouping failures: the text of the first broken rule if it is certain, or else the law's title. */
  cause: string;
  /** The first broken rule, proven or guessed, if the diagnosis found one. */
  origin?: FirstBrokenRule | undefined;
  /** A proven mistake that the run doesn't link to this failure: its event, the mistake, and the whole remark. */
  otherMistake?: { n: number; what: Shown; remark: Shown } | undefined;
  /** A server that flooded the run with timers or requests while it had no work, and the source lines responsible. */
  storm?: { what: Shown; frames: readonly Shown[] } | undefined;
  /** The line that names the rule: `Broken first: …` or `Observed:`. */
  rule: Shown;
  /** The start of `rule` that says which layer of a service is at fault. */
  layer: Shown;
  /** The line that sends the student back to the lab that teaches `rule`. */
  earlierLab?: Shown | undefined;
  /** Observations from the trace, one sentence each. There is at most one if the cause is certain. */
  facts: readonly Shown[];
  /** Who votes, in a lab part where that changes. It is background, so it never leads a report. */
  voters?: Shown | undefined;
  /** The servers that are out of the cluster at the end, if that may explain a fact or an unmet demand. */
  absent?: Shown | undefined;
  /** The event, other than the violation, near which the cause lies: where a wait began, or a write that went wrong. */
  causeAt?: number | undefined;
  /** The last events before the failure, one line each. */
  before: readonly Shown[];
  /** A line for each server that was waiting for something at the end. Empty if the cause is certain. */
  waiting: readonly Shown[];
  /**
   * The parts of the submission's messages and saved state that the tester can't read. Empty if the cause is known
   * anyway.
   */
  hidden: readonly Shown[];
  logs: readonly Shown[];
  /** The `Often: …` line, which lists common causes. Empty if an event of the run already points to a rule. */
  often: Shown;
  /** The `Read: …` line, which points to a passage of a README. */
  readAgain: Shown;
}

export interface RunReport {
  run: RunOutcome;
  /** The diagnosis in machine-readable form. */
  diagnosis?: Diagnosis | undefined;
  /** Absent if no law was broken. */
  failure?: Failure;
}
