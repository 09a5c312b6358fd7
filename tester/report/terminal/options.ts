/** What a terminal's report needs to know from its command. */
import type { Shown } from "../../base/text/shown";
import type { ExplainedResult } from "../../explain/explain";
import type { ReachedGap } from "./not-started";
import type { Progress } from "./progress";
import type { SummaryOptions } from "./summary";

export interface TerminalOptions extends Omit<SummaryOptions, "first"> {
  write: (text: Shown) => void;
  /** Also show the servers' output for runs that passed. */
  verbose: boolean;
  /** Print every failure in full as soon as it is known. */
  printsAll?: boolean | undefined;
  /**
   * Returns the rows used by other output. If given, the report fits on one screen, unless `verbose` or `printsAll` is
   * set.
   */
  rowsTaken?: (() => number) | undefined;
  /** The rows that the terminal has for the report. */
  height?: number | undefined;
  progress?: Progress;
  /** Whether `raftlab hint` has something to add to this failure's report. */
  hasHint?: ((failure: ExplainedResult) => boolean) | undefined;
  /** Whether `raftlab shrink` may find a counterexample that says more about this failure. */
  canShrink?: ((failure: ExplainedResult) => boolean) | undefined;
  /** Whether the course has a playground with this lab part. */
  isOnline?: (lab: string) => boolean;
  /** Writes the timeline of a failure that has been printed. */
  writeTimeline?: (failure: ExplainedResult) => unknown;
  /** Returns the path at which the timeline will be written, without writing anything. */
  timelineOf?: (failure: ExplainedResult) => string | undefined;
  /** Receives the first failure to fix, as its report begins. */
  onFirstFailure?: (failure: ExplainedResult) => void;
  /**
   * Set if the caller offers keystrokes instead of commands, as watch mode does, and prints no summary after a failure.
   * It receives the first test to fix, once that has been printed with the details of its lab step.
   */
  guide?: ((first: ExplainedResult) => void) | undefined;
  /** Whether a key opens the timeline, so that the screen needn't name its file. */
  hasTimelineKey?: boolean | undefined;
  /** Returns the first `todo` of a lab part that is still in the submission's source. */
  gapIn?: (lab: string) => ReachedGap | undefined;
  /** Returns a `todo` of any lab part that this failure's run needed, although it didn't reach it. */
  gapBehind?: (failure: ExplainedResult) => ReachedGap | undefined;
}
