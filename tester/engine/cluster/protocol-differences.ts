/**
 * The requirements that the tests relax for a protocol, compared with Raft. Each field's value is a sentence that gives
 * the reason and its source. If a field is absent, scenarios and time limits expect Raft's behavior.
 */
export interface Differences {
  /**
   * Servers keep their log only in memory, so a majority must have it at all times. The tester skips any crash that
   * would violate this, and turns simultaneous crashes into consecutive ones.
   */
  forgets?: string | undefined;
  /**
   * Leadership rotates in a fixed order, so an election takes one more timeout whenever the next in line is
   * unavailable.
   */
  takesTurns?: string;
  /** Healthy servers may be in a different term than their leader. */
  ownTerms?: string;
  /** Leaders may add their own entries to the log, so consecutive commands may not get consecutive indexes. */
  noOps?: string;
}
