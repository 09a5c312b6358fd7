/**
 * Makes the instrumented copy of a Go server run its goroutines in the order of the graded instance, stop each at the
 * same place, and take the same case of each `select`.
 *
 * Left alone, it wouldn't. Its frames are larger and fewer calls are inlined, so its stacks grow and its garbage is
 * collected at other times. The first collection interrupts a goroutine, and each one shifts the count by which the
 * scheduler turns to a goroutine that has yielded. The runtime also draws from the same random numbers as a `select`.
 */

/** The runtime's functions that report their calls (runtime-notes.ts). They continue the numbers of points.ts. */
export const RUNTIME_POINTS = {
  casgstatus: -3,
  mallocgc: -4,
  gcStart: -5,
  gcBgMarkStartWorkers: -6,
  selectgo: -7,
  sellock: -8,
};

/** Where on the stack the arguments are, for `casgstatus(goroutine, from, to)` and `mallocgc(size, type)`. */
const ARGUMENT = { goroutine: 8, from: 16, to: 20, size: 8, type: 16 };
const STATUS = { runnable: 1, running: 2, dead: 6 };
const TYPE_HASH_AT = 16;
/** With this limit of its stack, a goroutine yields at its next call. */
const PREEMPT = { at: 16, limit: -1314n };

interface Runtime {
  readonly words: DataView;
  randomState: bigint;
}

/** A goroutine runs, until it blocks, ends or is interrupted. */
interface Slice {
  goroutine: number;
  atNs: number;
  /** If the collector interrupted it, the allocation at which it did, and how many of that kind it had made. */
  stop?: { kind: number; count: number };
}

/** Follows one instance. It numbers the program's goroutines, but not the runtime's own, nor those of `init`. */
class Follower {
  isCounting = false;
  skipsNext = false;
  /** By address. */
  readonly numbers = new Map<number, number>();
  /** The address of the goroutine that runs. */
  running = 0;
  private count = 0;
  private isSelecting = false;

  /** Takes a call of `casgstatus`. Returns the number of the goroutine whose slice begins, if one does. */
  changeStatus(words: DataView, stackPointer: number): number | undefined {
    const address = words.getUint32(stackPointer + ARGUMENT.goroutine, true);
    const from = words.getUint32(stackPointer + ARGUMENT.from, true);
    if (from === STATUS.dead) {
      if (this.isCounting && !this.skipsNext) this.numbers.set(address, this.count++);
      else this.numbers.delete(address);
      this.skipsNext = false;
    }
    if (from !== STATUS.runnable || words.getUint32(stackPointer + ARGUMENT.to, true) !== STATUS.running) return;
    this.running = address;
    return this.numbers.get(address);
  }

  /** Whether a `select` has just drawn the order of its cases. If a stack grows, a function reports its call twice. */
  hasSelected(point: number): boolean {
    const { isSelecting } = this;
    this.isSelecting = point === RUNTIME_POINTS.selectgo;
    return isSelecting && !this.isSelecting;
  }
}

/** Returns a number for the size and the type in a call of `mallocgc`, which is the same in both builds. */
function kindOfAllocation(words: DataView, stackPointer: number): number {
  const type = words.getUint32(stackPointer + ARGUMENT.type, true);
  return words.getInt32(stackPointer + ARGUMENT.size, true) ^ (type && words.getInt32(type + TYPE_HASH_AT, true));
}

export class Schedule {
  private readonly graded = new Follower();
  private readonly copy = new Follower();
  private steps = 0;
  /** The graded instance's slices in this step, and how many of them the copy has begun. */
  private slices: Slice[] = [];
  private repeated = 0;
  /** The random state before each `select` of this step, and how many the graded instance has made. */
  private selects: bigint[] = [];
  private selected = 0;
  /** The addresses of the copy's goroutines that could run, but whose slice hasn't come. By number. */
  private readonly held = new Map<number | undefined, number>();
  /** While the collector starts its own goroutine, the goroutine that needs it waits, and so does any other. */
  private collector: "absent" | { startedBy: number } | "started" = "absent";
  /** The kinds of the allocations in the graded instance's slice, until the collector has started. */
  private allocations: number[] = [];

  beginStep(...instances: { findRandomState(): void }[]): void {
    [this.slices, this.repeated, this.selects, this.selected] = [[], 0, [], 0];
    // The first step starts the runtime.
    if (this.steps++ !== 1) return;
    for (const instance of instances) instance.findRandomState();
    this.graded.isCounting = this.copy.isCounting = true;
  }

  get isRepeated(): boolean {
    return this.repeated === this.slices.length;
  }

  /** The time at which the graded instance began the slice that the copy must run next. */
  get nextAtNs(): number {
    return this.slices.at(this.repeated)?.atNs ?? 0;
  }

  /** Follows the graded instance through one of `RUNTIME_POINTS`. */
  record(point: number, stackPointer: number, runtime: Runtime, atNs: number): void {
    const { graded, collector } = this;
    if (point === RUNTIME_POINTS.mallocgc) {
      if (collector !== "started") this.allocations.push(kindOfAllocation(runtime.words, stackPointer));
    } else if (point === RUNTIME_POINTS.casgstatus) this.switchAt(runtime, stackPointer, atNs);
    else if (point === RUNTIME_POINTS.gcStart || point === RUNTIME_POINTS.gcBgMarkStartWorkers) this.collect(point);
    else if (graded.hasSelected(point)) this.selected++;
    else if (point === RUNTIME_POINTS.selectgo && graded.isCounting) this.selects[this.selected] = runtime.randomState;
  }

  /** Follows the copy through one of `RUNTIME_POINTS`. Its collector never interrupts (inside/probe/order.go). */
  repeat(point: number, stackPointer: number, runtime: Runtime): void {
    const { copy } = this;
    if (point === RUNTIME_POINTS.mallocgc) this.stopAt(runtime, stackPointer);
    else if (point === RUNTIME_POINTS.casgstatus)
      this.repeated += Number(copy.changeStatus(runtime.words, stackPointer) !== undefined);
    else if (point === RUNTIME_POINTS.gcStart || point === RUNTIME_POINTS.gcBgMarkStartWorkers) return;
    else if (copy.hasSelected(point)) this.selects.shift();
    else if (point === RUNTIME_POINTS.selectgo && this.selects.length > 0) runtime.randomState = this.selects[0];
  }

  /**
   * Takes the address of a goroutine that the copy's runtime would run, or 0. Returns the one to run, or 0 if the
   * runtime must find another.
   */
  choose(runnable: number): number {
    const number = this.copy.numbers.get(runnable);
    if (number !== undefined) this.held.set(number, runnable);
    else if (runnable !== 0) return runnable;
    const wanted = this.slices.at(this.repeated)?.goroutine;
    const address = this.held.get(wanted) ?? 0;
    this.held.delete(wanted);
    return address;
  }

  private switchAt({ words }: Runtime, stackPointer: number, atNs: number): void {
    const { graded, collector } = this;
    const before = graded.running;
    const goroutine = graded.changeStatus(words, stackPointer);
    if (typeof collector === "object" && graded.running !== before && graded.running === collector.startedBy)
      this.collector = "started";
    if (goroutine === undefined) return;
    this.slices.push({ goroutine, atNs });
    this.allocations = [];
  }

  private collect(point: number): void {
    const { graded, allocations } = this;
    if (this.collector === "absent" && point === RUNTIME_POINTS.gcBgMarkStartWorkers)
      [this.collector, graded.skipsNext] = [{ startedBy: graded.running }, true];
    const kind = allocations.at(-1);
    if (typeof this.collector === "string" || kind === undefined || !graded.numbers.has(graded.running)) return;
    this.slices.at(-1)!.stop = { kind, count: allocations.filter((each) => each === kind).length };
  }

  private stopAt({ words }: Runtime, stackPointer: number): void {
    const stop = this.repeated === 0 ? undefined : this.slices[this.repeated - 1]?.stop;
    if (stop !== undefined && stop.kind === kindOfAllocation(words, stackPointer) && --stop.count === 0)
      words.setBigInt64(this.copy.running + PREEMPT.at, PREEMPT.limit, true);
  }
}
