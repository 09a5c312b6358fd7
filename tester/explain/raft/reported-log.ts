/**
 * Reconstructs a Raft server's log from its messages, for the diagnosis of programs whose saves don't show their logs.
 *
 * A save that may be older than the server's memory proves nothing. Without readable saves or fields, a log is known
 * only from the entries that its server has acknowledged.
 */
import type { LogEnd, AppendRequest } from "./message";

/**
 * A server's log, reconstructed from the entries that it has sent or confirmed. It is used when the saved state shows
 * no log. The index that `start` returns isn't trusted. The log becomes unknown if a message is unreadable or
 * contradicts an earlier one.
 */
export class ReportedLog {
  /** The term of each known entry. Position 0 holds index 1. */
  private readonly terms: number[] = [];
  private isKnown = true;
  /**
   * An upper bound on the log's length, counting commands not yet sent and conflicting entries that a bug may have
   * kept.
   */
  private lengthMax = 0;
  /** The event in which the server last sent or confirmed a new entry. */
  lastGrowthAt: number | undefined;
  /**
   * Entries from this index on may be gone: a correct follower may remove conflicting entries when it rejects a
   * request.
   */
  private uncertainFrom = Infinity;
  /**
   * Where an accepted AppendEntries ended, if it matched the log but was shorter, and the event of its reply. A correct
   * server keeps the later entries.
   */
  short: { end: number; n: number } | undefined;

  forget(): void {
    this.isKnown = false;
  }

  /** Returns the term at an index, or undefined if the entry is unknown or the log is shorter. */
  reportedTermAt(index: number): number | undefined {
    if (!this.isKnown || index >= this.uncertainFrom) return undefined;
    return index === 0 ? 0 : this.terms[index - 1];
  }

  /**
   * A lower bound on the log's end, or undefined if unknown. It stops at `short`, where a buggy program may have
   * truncated.
   */
  get end(): LogEnd | undefined {
    const index = Math.min(this.terms.length, this.short?.end ?? Infinity, this.uncertainFrom - 1);
    const term = this.reportedTermAt(index);
    return term === undefined ? undefined : { index, term };
  }

  /** Whether the log is known to end exactly at `end`. */
  get isWhole(): boolean {
    return (
      this.isKnown && this.uncertainFrom === Infinity && this.short === undefined && this.lengthMax <= this.terms.length
    );
  }

  /** Records that the server accepted a command as leader. */
  start(): void {
    this.lengthMax = Math.max(this.lengthMax, this.terms.length) + 1;
  }

  /** Records that the server may accept any number of commands that the trace doesn't show. */
  mayGrowUnseen(): void {
    this.lengthMax = Infinity;
  }

  /** Records that the server sent entries from its log as leader. */
  send({ prevLogIndex: prev, prevLogTerm, entries }: AppendRequest, n: number): void {
    const differs = entries.some(({ term }, i) => (this.terms[prev + i] ?? term) !== term);
    if (this.reportedTermAt(prev) !== prevLogTerm || this.uncertainFrom < Infinity || differs) return this.forget();
    if (prev + entries.length > this.terms.length) this.lastGrowthAt = n;
    entries.forEach(({ term }, i) => (this.terms[prev + i] = term));
  }

  /** Records that the server rejected an AppendEntries from a current leader. */
  recordRejection({ prevLogIndex: prev, prevLogTerm }: AppendRequest): void {
    const own = this.reportedTermAt(prev);
    if (own === prevLogTerm) this.forget();
    else if (own !== undefined) this.uncertainFrom = prev;
  }

  /** Records that the server confirmed these entries (Figure 2, AppendEntries 2 to 4). */
  recordConfirmation({ prevLogIndex: prev, prevLogTerm, entries }: AppendRequest, n: number): void {
    if (this.reportedTermAt(prev) !== prevLogTerm) return this.forget();
    const end = prev + entries.length;
    // The first entry that is new to the log or replaces one, or -1 if the log has them all already.
    const conflict = entries.findIndex(({ term }, i) => this.terms[prev + i] !== term);
    if (conflict >= 0) this.lastGrowthAt = n;
    if (conflict >= 0 && prev + conflict < this.terms.length)
      this.lengthMax = Math.max(this.lengthMax, this.terms.length);
    if (conflict >= 0) this.terms.splice(prev + conflict, Infinity, ...entries.slice(conflict).map(({ term }) => term));
    // Entries that were replaced or confirmed again are no longer in doubt.
    if (conflict >= 0 && prev + conflict < this.uncertainFrom) this.uncertainFrom = Infinity;
    else if (end >= this.uncertainFrom) this.uncertainFrom = end < this.terms.length ? end + 1 : Infinity;
    if (conflict >= 0 || end >= this.terms.length) this.short = undefined;
    else if (end < (this.short?.end ?? Infinity)) this.short = { end, n };
  }
}
