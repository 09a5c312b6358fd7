/**
 * A pool of instances of one Go module. Resetting a used instance is much faster than creating a new one.
 *
 * An instance is wiped, and then initialized again. A copy of initialized memory would share the runtime's random
 * state, and any random numbers that `init` has drawn.
 */
import { createImports, type CallingInstance, type BootState } from "./imports";
import type { GoStep } from "./protocol";
import { wasm, type WasmModule } from "./web-assembly";

/** An instance whose memory has grown beyond this size isn't worth resetting. */
const POOLED_BYTES_MAX = 24 * 1_048_576;

/** The maximum size of the pool, which is enough for seven servers and their clerks. */
const POOL_SIZE_MAX = 24;

interface GoExports {
  memory: { buffer: ArrayBuffer };
  _initialize(): void;
  step(kind: number, a: number, b: number, c: number, withStalls: number): number;
  review(): number;
  findRandomState(): number;
  isTimeAsked?: { value: number };
}

/** One instance of the module, which runs one server or clerk at a time. */
export class Instance implements CallingInstance {
  readonly isTimeAsked: GoExports["isTimeAsked"];
  private readonly exports: GoExports;
  private view: Buffer;
  private wordView: DataView;
  private randomStateAt = 0;

  constructor(
    module: WasmModule,
    public world: BootState,
  ) {
    this.exports = new wasm.Instance(module, createImports(module, this)).exports as GoExports;
    this.isTimeAsked = this.exports.isTimeAsked;
    this.view = Buffer.from(this.exports.memory.buffer);
    this.wordView = new DataView(this.view.buffer);
  }

  get bytes(): Buffer {
    if (this.view.length === 0) this.followGrowth();
    return this.view;
  }

  get words(): DataView {
    if (this.view.length === 0) this.followGrowth();
    return this.wordView;
  }

  private followGrowth(): void {
    this.view = Buffer.from(this.exports.memory.buffer);
    this.wordView = new DataView(this.view.buffer);
  }

  /** Starts Go's runtime with this boot's random seed, and runs each package's `init`. */
  initialize(): void {
    this.exports._initialize();
  }

  /** Must be called once between two steps, before `randomState` is used. See inside/realm/random.go. */
  findRandomState(): void {
    this.randomStateAt ||= this.exports.findRandomState();
  }

  /** The state of the runtime's cheap random numbers. */
  get randomState(): bigint {
    return this.words.getBigUint64(this.randomStateAt);
  }

  set randomState(state: bigint) {
    this.words.setBigUint64(this.randomStateAt, state);
  }

  /** See inside/realm/review.go. */
  review(): number {
    return this.exports.review();
  }

  /**
   * Delivers one event. Returns the id of the oldest call from the tester that is still blocked, or 0 if there is none.
   */
  step({ kind, numbers, texts }: GoStep, withStalls: boolean): number {
    this.world.texts = texts;
    return this.exports.step(kind, numbers[0] ?? 0, numbers[1] ?? 0, numbers[2] ?? 0, Number(withStalls));
  }
}

export class InstancePool {
  private readonly free: Instance[] = [];
  /** The memory of an instance that has never run. */
  private pristine: Buffer | undefined;

  constructor(private readonly module: WasmModule) {}

  /**
   * Returns an uninitialized instance. A reused one may have a larger memory, but that doesn't change Go's addresses.
   */
  take(world: BootState): Instance {
    const used = this.free.pop();
    if (used === undefined) {
      const fresh = new Instance(this.module, world);
      this.pristine ??= Buffer.from(fresh.bytes);
      return fresh;
    }
    used.world = world;
    used.bytes.fill(0, this.pristine!.length).set(this.pristine!);
    return used;
  }

  /** Returns an instance to the pool. Its last call must have returned. */
  giveBack(instance: Instance): void {
    if (this.free.length < POOL_SIZE_MAX && instance.bytes.length <= POOLED_BYTES_MAX) this.free.push(instance);
  }
}
