import { firstFrom } from "../../base/first-from";
import type { KeyValueOperation, Reading } from "./reading";

/** A write that a get must have shown and didn't. */
export interface Missing {
  get: KeyValueOperation;
  write: KeyValueOperation;
  /** Another put may have come after it, and hidden it from that get. */
  mayBeHidden: boolean;
  /** The gets that showed it, in order of return. */
  seen: readonly KeyValueOperation[];
}

/**
 * The first get that misses a write which came before it in any order, with no put after that could have hidden it: one
 * that had returned, or that another get had shown.
 *
 * Each reading is only counted at first: how many writes it must show, and how many of them it shows. So many thousands of
 * readings take little more time than to read them.
 */
export function firstMissing(readings: readonly Reading[], writes: readonly KeyValueOperation[]): Missing | undefined {
  const shown = new Shown(readings, writes);
  const due = shown.countDue();
  const first = readings.find((reading, i) => due[i] > shown.countDueIn(reading));
  if (first === undefined) return undefined;
  const isShown = new Set(first.shows);
  const missed = writes.filter((each) => !isShown.has(each) && shown.isDue(each, first));
  // What was written before the last of these puts needn't be shown any more.
  const puts = missed.filter(({ input }) => input.op === "put");
  const lastPut = puts.reduce((latest, { invokedAt }) => Math.max(latest, invokedAt), 0);
  const write = missed.find((each) => shown.dueAt.get(each)! >= lastPut)!;
  const mayBeHidden = writes.some(
    (each) =>
      each !== write && each.input.op === "put" && each.invokedAt < first.get.returnedAt! && !isAfter(write, each),
  );
  const seen = readings.filter(({ shows }) => shows.includes(write)).map(({ get }) => get);
  return { get: first.get, write, mayBeHidden, seen };
}

/** What gets showed of the writes, and when. */
class Shown {
  /** When a write had happened in any order: when it returned, or when a get returned that had shown it. */
  readonly dueAt = new Map<KeyValueOperation, number>();
  /** What was shown behind a put: it came after that. */
  private readonly behind = new Map<KeyValueOperation, Set<KeyValueOperation>>();

  constructor(
    private readonly readings: readonly Reading[],
    private readonly writes: readonly KeyValueOperation[],
  ) {
    for (const write of writes) this.dueAt.set(write, write.returnedAt ?? Infinity);
    for (const { get, shows, base } of readings) {
      for (const write of shows) this.dueAt.set(write, Math.min(this.dueAt.get(write)!, get.returnedAt!));
      if (base !== undefined) this.note(base, shows);
    }
  }

  /** Whether a reading must show the write. */
  isDue(write: KeyValueOperation, { get, base }: Reading): boolean {
    if (this.dueAt.get(write)! >= get.invokedAt) return false;
    // The put with which the answer begins may have come after the write, and hidden it. Other puts can't have: they came
    // before that one, or after the get.
    return base === undefined || isAfter(write, base) || this.behind.get(base)!.has(write);
  }

  countDueIn({ get, shows }: Reading): number {
    return shows.filter((write) => this.dueAt.get(write)! < get.invokedAt).length;
  }

  /** How many writes each reading must show. */
  countDue(): number[] {
    const due = this.writes.map((write) => ({ write, at: this.dueAt.get(write)! })).sort((a, b) => a.at - b.at);
    const byInvocation = new Tally(this.writes.map(({ invokedAt }) => invokedAt));
    const behind = this.tallyBehind();
    const counts = new Array<number>(this.readings.length);
    let next = 0;
    const inOrder = this.readings
      .map((reading, i) => ({ reading, i }))
      .sort((a, b) => a.reading.get.invokedAt - b.reading.get.invokedAt);
    for (const { reading, i } of inOrder) {
      const { get, base } = reading;
      while (next < due.length && due[next].at < get.invokedAt) byInvocation.add(due[next++].write.invokedAt);
      if (base === undefined) counts[i] = next;
      else
        counts[i] = byInvocation.countAfter(base.returnedAt ?? Infinity) + firstFrom(behind.get(base)!, get.invokedAt);
    }
    return counts;
  }

  /** For each put, when what was shown behind it was due, but for what was asked for after its return. Sorted. */
  private tallyBehind(): Map<KeyValueOperation, Float64Array> {
    const found = new Map<KeyValueOperation, Float64Array>();
    for (const [base, writes] of this.behind) {
      const others = [...writes].filter((write) => !isAfter(write, base));
      found.set(base, Float64Array.from(others, (write) => this.dueAt.get(write)!).sort());
    }
    return found;
  }

  private note(base: KeyValueOperation, shows: readonly KeyValueOperation[]): void {
    const behind = this.behind.get(base) ?? new Set();
    for (const write of shows) behind.add(write);
    this.behind.set(base, behind);
  }
}

function isAfter(write: KeyValueOperation, { returnedAt }: KeyValueOperation): boolean {
  return returnedAt !== undefined && returnedAt < write.invokedAt;
}

/** Counts instants, of some that are known beforehand: a Fenwick tree. */
class Tally {
  private readonly instants: Float64Array;
  private readonly sums: Int32Array;
  private total = 0;

  constructor(instants: readonly number[]) {
    this.instants = Float64Array.from(instants).sort();
    this.sums = new Int32Array(instants.length + 1);
  }

  add(instant: number): void {
    this.total++;
    for (let i = firstFrom(this.instants, instant) + 1; i < this.sums.length; i += i & -i) this.sums[i]++;
  }

  /** How many of those added came after an instant that isn't one of them. */
  countAfter(instant: number): number {
    let before = 0;
    for (let i = firstFrom(this.instants, instant); i > 0; i -= i & -i) before += this.sums[i];
    return this.total - before;
  }
}
