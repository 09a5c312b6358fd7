/** A server's log by what the server itself has said of it: for programs whose disks don't show it. */
import type { LogEnd, RaftRequest } from "./message";

type Append = Extract<RaftRequest, { kind: "append" }>;

/** The terms of a log's entries, known from the server's first start on, until something happens that can't be read. */
export class ToldLog {
  private readonly terms: number[] = [];
  private isKnown = true;
  /** From this index on, a refusal may have removed entries that conflict with the leader's: a right program may do that. */
  private doubtFrom = Infinity;
  /** Terms, by index, of entries that a conflict should have removed: a wrong program may have them still. */
  readonly removed = new Map<number, number>();
  /** It has taken messages that had no conflict and ended before the log did: nothing may go because of them. */
  short: { end: number } | undefined;

  /** From now on nobody knows what it holds. */
  forget(): void {
    this.isKnown = false;
  }

  /** `undefined` for a log that isn't known there, or ends before. */
  toldTermOf(index: number): number | undefined {
    if (!this.isKnown || index >= this.doubtFrom) return undefined;
    return index === 0 ? 0 : this.terms[index - 1];
  }

  /** Where it ends at least: `undefined` for a log that isn't known. A wrong program may have cut it after a short message. */
  get end(): LogEnd | undefined {
    const index = Math.min(this.terms.length, this.short?.end ?? Infinity, this.doubtFrom - 1);
    const term = this.toldTermOf(index);
    return term === undefined ? undefined : { index, term };
  }

  /** Whether it ends there, and not later. */
  get isWhole(): boolean {
    return this.isKnown && this.doubtFrom === Infinity && this.short === undefined;
  }

  /** A leader has taken a command. What stands between is its own, too. */
  start(index: number, term: number): void {
    if (index <= this.terms.length || this.doubtFrom < Infinity) return this.forget();
    while (this.terms.length < index) this.terms.push(term);
  }

  /** A leader sends entries of its own log. */
  send({ prevLogIndex: prev, prevLogTerm, entries }: Append): void {
    if (this.toldTermOf(prev) !== prevLogTerm || this.doubtFrom < Infinity) return this.forget();
    entries.forEach(({ term }, i) => (this.terms[prev + i] = term));
  }

  /** A follower has refused these entries for what its log has before them. */
  refuse({ prevLogIndex: prev, prevLogTerm }: Append): void {
    const own = this.toldTermOf(prev);
    if (own !== undefined && own !== prevLogTerm) this.doubtFrom = prev;
  }

  /** A follower has confirmed these entries (Figure 2, AppendEntries 2 to 4). */
  take({ prevLogIndex: prev, prevLogTerm, entries }: Append): void {
    if (this.toldTermOf(prev) !== prevLogTerm) return this.forget();
    const end = prev + entries.length;
    const conflict = entries.findIndex(({ term }, i) => this.terms[prev + i] !== term);
    if (conflict >= 0)
      this.terms.slice(prev + conflict).forEach((term, i) => this.removed.set(prev + conflict + 1 + i, term));
    if (conflict >= 0) this.terms.splice(prev + conflict, Infinity, ...entries.slice(conflict).map(({ term }) => term));
    if (conflict >= 0 && prev + conflict < this.doubtFrom) this.doubtFrom = Infinity;
    else if (end >= this.doubtFrom) this.doubtFrom = end < this.terms.length ? end + 1 : Infinity;
    if (conflict < 0 && end < this.terms.length) this.short = { end: Math.min(end, this.short?.end ?? end) };
    else this.short = undefined;
  }
}
