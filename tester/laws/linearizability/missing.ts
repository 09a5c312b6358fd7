/**
 * Finds a get that misses a write that it must have seen, which is a lost write or a stale read (anomalies.ts). It
 * works on readings. A reading is a completed get, the writes whose values make up its result (`shows`), and the put
 * that the result starts with, if any (`base`).
 */
import { lowerBound } from "../../base/lower-bound";
import type { KeyValueOperation, Reading } from "./reading";

/** A write that a get should have seen, but didn't. */
export interface MissedWrite {
  get: KeyValueOperation;
  write: KeyValueOperation;
  /** Whether another put may have overwritten the write before the get. */
  mayBeHidden: boolean;
  /** The gets that saw the write, in order of return. */
  seen: readonly KeyValueOperation[];
}

/**
 * Finds the first get that misses a write it must see: one that precedes the get, and that no put could have
 * overwritten.
 *
 * A write precedes a get if it had already returned, or if another get had already seen it. For speed, the first pass
 * only counts how many writes each get must see and how many it does see.
 */
export function findFirstMissedWrite(
  readings: readonly Reading[],
  writes: readonly KeyValueOperation[],
): MissedWrite | undefined {
  const seenWrites = new SeenWrites(readings, writes);
  const due = seenWrites.countDue();
  const faultyReading = readings.find((reading, i) => due[i] > seenWrites.countDueAndSeen(reading));
  if (faultyReading === undefined) return undefined;
  const seenByGet = new Set(faultyReading.shows);
  const missed = writes.filter((each) => !seenByGet.has(each) && seenWrites.isDue(each, faultyReading));
  // If the get missed any puts, the last of them overwrote all earlier writes, so don't report one of those earlier
  // writes.
  const puts = missed.filter(({ input }) => input.op === "put");
  const lastPut = puts.reduce((latest, { invokedAt }) => Math.max(latest, invokedAt), 0);
  const write = missed.find((each) => seenWrites.dueAt.get(each)! >= lastPut)!;
  const mayBeHidden = writes.some(
    (each) =>
      each !== write &&
      each.input.op === "put" &&
      each.invokedAt < faultyReading.get.returnedAt! &&
      !isAfter(write, each),
  );
  const seen = readings.filter(({ shows }) => shows.includes(write)).map(({ get }) => get);
  return { get: faultyReading.get, write, mayBeHidden, seen };
}

/** Tracks which writes the gets saw, and when. A write is "due" for a get if that get must see it. */
class SeenWrites {
  /** The time by which each write must have taken effect: its return, or the return of the first get that saw it. */
  readonly dueAt = new Map<KeyValueOperation, number>();
  /** For each put, the writes that some get saw after it. */
  private readonly seenAfterPut = new Map<KeyValueOperation, Set<KeyValueOperation>>();

  constructor(
    private readonly readings: readonly Reading[],
    private readonly writes: readonly KeyValueOperation[],
  ) {
    for (const write of writes) this.dueAt.set(write, write.returnedAt ?? Infinity);
    for (const { get, shows, base } of readings) {
      for (const write of shows) this.dueAt.set(write, Math.min(this.dueAt.get(write)!, get.returnedAt!));
      if (base !== undefined) this.recordSeenAfter(base, shows);
    }
  }

  /** Whether a get must see the write. */
  isDue(write: KeyValueOperation, { get, base }: Reading): boolean {
    if (this.dueAt.get(write)! >= get.invokedAt) return false;
    // Only `base`, the put that the result starts with, may have overwritten the write. Every other put came before
    // `base` or after the get.
    return base === undefined || isAfter(write, base) || this.seenAfterPut.get(base)!.has(write);
  }

  /** Returns how many of the writes that a get saw were due for it. */
  countDueAndSeen({ get, shows }: Reading): number {
    return shows.filter((write) => this.dueAt.get(write)! < get.invokedAt).length;
  }

  /** Returns the number of writes that each get must see. */
  countDue(): number[] {
    const due = this.writes.map((write) => ({ write, at: this.dueAt.get(write)! })).sort((a, b) => a.at - b.at);
    const byInvocation = new FenwickTree(this.writes.map(({ invokedAt }) => invokedAt));
    const seenAfterPut = this.sortDueTimesByPut();
    const counts = new Array<number>(this.readings.length);
    let next = 0;
    const inOrder = this.readings
      .map((reading, i) => ({ reading, i }))
      .sort((a, b) => a.reading.get.invokedAt - b.reading.get.invokedAt);
    for (const { reading, i } of inOrder) {
      const { get, base } = reading;
      while (next < due.length && due[next].at < get.invokedAt) byInvocation.add(due[next++].write.invokedAt);
      // Without a put in the result, every write that took effect before the get is due. With one, only those that
      // certainly came after that put are: they were invoked after it returned, or some get saw them after it.
      if (base === undefined) counts[i] = next;
      else
        counts[i] =
          byInvocation.countAfter(base.returnedAt ?? Infinity) + lowerBound(seenAfterPut.get(base)!, get.invokedAt);
    }
    return counts;
  }

  /**
   * For each put, returns the sorted `dueAt` times of the writes seen after it. Omits writes invoked after the put
   * returned.
   */
  private sortDueTimesByPut(): Map<KeyValueOperation, Float64Array> {
    const found = new Map<KeyValueOperation, Float64Array>();
    for (const [base, writes] of this.seenAfterPut) {
      const others = [...writes].filter((write) => !isAfter(write, base));
      found.set(base, Float64Array.from(others, (write) => this.dueAt.get(write)!).sort());
    }
    return found;
  }

  private recordSeenAfter(base: KeyValueOperation, shows: readonly KeyValueOperation[]): void {
    const seenAfterPut = this.seenAfterPut.get(base) ?? new Set();
    for (const write of shows) seenAfterPut.add(write);
    this.seenAfterPut.set(base, seenAfterPut);
  }
}

/** Whether `write` was invoked after the other operation had returned. */
function isAfter(write: KeyValueOperation, { returnedAt }: KeyValueOperation): boolean {
  return returnedAt !== undefined && returnedAt < write.invokedAt;
}

/** A Fenwick tree for counting event times. All times that may be added must be known in advance. */
class FenwickTree {
  private readonly instants: Float64Array;
  private readonly sums: Int32Array;
  private total = 0;

  constructor(instants: readonly number[]) {
    this.instants = Float64Array.from(instants).sort();
    this.sums = new Int32Array(instants.length + 1);
  }

  add(instant: number): void {
    this.total++;
    for (let i = lowerBound(this.instants, instant) + 1; i < this.sums.length; i += i & -i) this.sums[i]++;
  }

  /** Counts the added times that are later than `instant`, which must not be one of them. */
  countAfter(instant: number): number {
    let before = 0;
    for (let i = lowerBound(this.instants, instant); i > 0; i -= i & -i) before += this.sums[i];
    return this.total - before;
  }
}
