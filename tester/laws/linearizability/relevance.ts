/**
 * Works out which results each write of a history can affect, so that the linearizability search needn't try every
 * order of writes that nobody sees. Operations are identified by their index: completed ones first, in order of
 * invocation, and then pending ones.
 */
import type { SearchHints } from "./search-hints";
import type { Operation } from "./operation";

/** The fields of `Part` that this file uses. See part.ts for their meaning. */
interface NumberedPart {
  operations: readonly Operation<unknown, unknown>[];
  hints: SearchHints<unknown, unknown, string | number> | undefined;
  returned: number;
  invokedAt: Float64Array;
  returnedAt: Float64Array;
  events: Int32Array;
  groups: readonly (readonly number[])[];
  forgets(operation: number): boolean;
}

/** The maximum number of operations to examine for one write. Beyond that, the write's relevance is unknown. */
const EXAMINED_MAX = 1_000;

/** The indices of the operations whose results a write can affect. */
type AffectedOperations = readonly number[];

/**
 * Computes which results each write can affect, given the timing. A write can't affect an operation that returned
 * before the write was invoked, or an operation that was invoked after the written value had certainly been
 * overwritten.
 */
export class Relevance {
  /**
   * The results that each write can affect. Undefined if the write isn't valid in every state, if a pending operation
   * may need it, or if it overlaps too many operations.
   */
  private readonly affectedByWrite: (AffectedOperations | undefined)[];
  /** The invocation times of the operations that overwrite the whole state, in order. */
  private readonly overwriteInvocations: number[] = [];
  /** For each entry of `overwriteInvocations`, the earliest return time of that operation or any later one. */
  private readonly firstReturns: number[] = [];
  /** One operation from each group of pending operations that aren't valid in every state. */
  private readonly pendingWithResults: readonly number[];

  constructor(private readonly part: NumberedPart) {
    this.affectedByWrite = Array.from({ length: part.operations.length });
    const firsts = part.groups.map(([first]) => first);
    this.pendingWithResults = firsts.filter((first) => !part.hints!.isAlwaysRight(part.operations[first].input));
    this.indexOverwrites();
    this.computeAll();
  }

  /**
   * Returns the results that a write can affect, if known. The latest come first, since they stay unexplained the
   * longest.
   */
  resultsAffectedBy(write: number): AffectedOperations | undefined {
    return this.affectedByWrite[write];
  }

  private indexOverwrites(): void {
    const { part, overwriteInvocations, firstReturns } = this;
    for (let i = 0; i < part.returned; i++) {
      if (!part.forgets(i)) continue;
      overwriteInvocations.push(part.invokedAt[i]);
      firstReturns.push(part.returnedAt[i]);
    }
    for (let k = firstReturns.length - 2; k >= 0; k--) firstReturns[k] = Math.min(firstReturns[k], firstReturns[k + 1]);
  }

  /** Returns the time by which a write that returned at `returnedAt` has certainly been overwritten. */
  private overwrittenAt(returnedAt: number): number {
    let low = 0;
    let high = this.overwriteInvocations.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.overwriteInvocations[middle] > returnedAt) high = middle;
      else low = middle + 1;
    }
    return this.firstReturns[low] ?? Infinity;
  }

  /**
   * Walks through the events, and computes each write's relevance when it is invoked, given the operations in progress.
   */
  private computeAll(): void {
    const { part } = this;
    const count = part.operations.length;
    const inProgress = new Set<number>();
    for (const event of part.events) {
      // An event below `count` is the invocation of that operation. Any other is the return of operation `event -
      // count`.
      if (event >= count) inProgress.delete(event - count);
      else {
        if (part.hints!.isAlwaysRight(part.operations[event].input))
          this.affectedByWrite[event] = this.findAffected(event, inProgress);
        inProgress.add(event);
      }
    }
  }

  /**
   * Returns the operations whose results the write can affect, or undefined if that is unknown: a pending operation may
   * depend on the write, or there are too many operations to examine.
   */
  private findAffected(write: number, inProgress: ReadonlySet<number>): AffectedOperations | undefined {
    const { part } = this;
    const until = this.overwrittenAt(part.returnedAt[write]);
    if (this.pendingWithResults.some((other) => part.invokedAt[other] < until && this.mayMatter(write, other)))
      return undefined;
    const found: number[] = [];
    const last = write + EXAMINED_MAX;
    if (inProgress.size > EXAMINED_MAX || (last < part.returned && part.invokedAt[last] < until)) return undefined;
    for (const other of inProgress) if (this.mayMatter(write, other)) found.push(other);
    for (let other = write + 1; other < part.returned && part.invokedAt[other] < until; other++) {
      if (this.mayMatter(write, other)) found.push(other);
    }
    return found.reverse();
  }

  private mayMatter(write: number, other: number): boolean {
    const { operations, hints } = this.part;
    return hints!.mayMatter(operations[write].input, operations[other].input, operations[other].output);
  }
}
