/** Finds the answers to which a write may matter, so that the search can leave out the others. */
import type { Insight } from "./insight";
import type { Operation } from "./operation";

/** What is read of a part of a history. part.ts explains the fields. */
interface NumberedPart {
  operations: readonly Operation<unknown, unknown>[];
  insight: Insight<unknown, unknown, string | number> | undefined;
  returned: number;
  invokedAt: Float64Array;
  returnedAt: Float64Array;
  events: Int32Array;
  groups: readonly (readonly number[])[];
  forgets(operation: number): boolean;
}

/** So many operations are looked at for one write: where more are under way at once, nothing is told of it. */
const LOOKED_AT_MOST = 1_000;

/** Answers to which a write may matter, by number. */
type Answers = readonly number[];

/**
 * To which answers of a part a write may matter, time considered: not to one that was there before the write was asked
 * for, nor to one that was asked for only after another write, itself asked for after this one's return, had made forget
 * it.
 */
export class Relevance {
  /** Absent for what isn't right in every state or may be needed by one that never returned, and where it is too much. */
  private readonly answers: (Answers | undefined)[];
  /** The invocations of operations that forget, in order. */
  private readonly invocations: number[] = [];
  /** For each of them, the earliest return of one from there on. */
  private readonly firstReturns: number[] = [];
  /** One each of the operations that never returned and may have found a state in which they were wrong. */
  private readonly open: readonly number[];

  constructor(private readonly part: NumberedPart) {
    this.answers = Array.from({ length: part.operations.length });
    const firsts = part.groups.map(([first]) => first);
    this.open = firsts.filter((first) => !part.insight!.isAlwaysRight(part.operations[first].input));
    this.findForgetting();
    this.look();
  }

  /** The latest first: those are left longest. `undefined` where it can't be told. */
  answersThat(write: number): Answers | undefined {
    return this.answers[write];
  }

  private findForgetting(): void {
    const { part, invocations, firstReturns } = this;
    for (let i = 0; i < part.returned; i++) {
      if (!part.forgets(i)) continue;
      invocations.push(part.invokedAt[i]);
      firstReturns.push(part.returnedAt[i]);
    }
    for (let k = firstReturns.length - 2; k >= 0; k--) firstReturns[k] = Math.min(firstReturns[k], firstReturns[k + 1]);
  }

  /** When at the latest another write has made forget what an operation did that returned then. */
  private forgottenAt(returnedAt: number): number {
    let [low, high] = [0, this.invocations.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.invocations[middle] > returnedAt) high = middle;
      else low = middle + 1;
    }
    return this.firstReturns[low] ?? Infinity;
  }

  /** Goes through the events, and looks at each write when it is invoked, beside what is under way then. */
  private look(): void {
    const { part } = this;
    const count = part.operations.length;
    const underWay = new Set<number>();
    for (const event of part.events) {
      if (event >= count) underWay.delete(event - count);
      else {
        if (part.insight!.isAlwaysRight(part.operations[event].input)) this.answers[event] = this.find(event, underWay);
        underWay.add(event);
      }
    }
  }

  private find(write: number, underWay: ReadonlySet<number>): Answers | undefined {
    const { part } = this;
    const until = this.forgottenAt(part.returnedAt[write]);
    if (this.open.some((other) => part.invokedAt[other] < until && this.mayMatter(write, other))) return undefined;
    const found: number[] = [];
    const last = write + LOOKED_AT_MOST;
    if (underWay.size > LOOKED_AT_MOST || (last < part.returned && part.invokedAt[last] < until)) return undefined;
    for (const other of underWay) if (this.mayMatter(write, other)) found.push(other);
    for (let other = write + 1; other < part.returned && part.invokedAt[other] < until; other++) {
      if (this.mayMatter(write, other)) found.push(other);
    }
    return found.reverse();
  }

  private mayMatter(write: number, other: number): boolean {
    const { operations, insight } = this.part;
    return insight!.mayMatter(operations[write].input, operations[other].input, operations[other].output);
  }
}
