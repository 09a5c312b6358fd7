/**
 * The QuickJS engine: one WebAssembly instance that holds many runtimes. Its npm package comes with the instructor's
 * repository.
 *
 * The package's public API creates an instance per runtime, but we can't create an instance in the middle of an event.
 * So this file calls the instance's private functions directly. Only quickjs-values.ts does so too.
 *
 * The version is pinned, and a test fails if those functions change. We use quickjs-wasi because it reports rejected
 * promises, which are most of a student's exceptions. It also passes any text unchanged, and compiles a script once for
 * all servers. quickjs-emscripten doesn't report rejections, and compiling `async` functions differently to find them
 * would test another program.
 */
import { QuickJS, type JSValueHandle, type QuickJSOptions } from "quickjs-wasi";
import { QuickJSValues } from "./quickjs-values";

const MB = 1_048_576;

/** The memory limit of one server. */
export const MEMORY_MAX_MB = 256;

/**
 * The stack limit of one server, in bytes. WebAssembly calls also use the host's stack, whose overflow destroys the
 * engine. In Chromium's workers, some kinds of recursion do that at twice this limit.
 */
const STACK_MAX = 96 * 1_024;

/** The stack counts as full once its last bytes were used. That many hold a function with hundreds of variables. */
const STACK_END = 8 * 1_024;

/**
 * The number of bytes reserved for the allocator at startup. Reserved pages cost nothing until they are used. If the
 * memory had to grow later, the added pages would leak on each {@link QuickJSEngine.restore}.
 */
const RESERVED = 128 * MB;

/**
 * QuickJS is slower than V8 and needs more memory, so an endless loop may exhaust it before it has taken `STEPS_MAX`
 * steps. A call is therefore a suspect after this many interrupt checks, of 10,000 jumps each, or once it has made the
 * memory grow by this many bytes.
 */
const SUSPECT_CHECKS = 4_000;
const SUSPECT_GROWTH = 64 * MB;

/** Takes the place of `SUSPECT_CHECKS` in a run that is already known to end in an endless loop. */
const KNOWN_LOOP_CHECKS = 5;

/** The number of checks after which a call is interrupted. That stops code without counted steps, such as a regex. */
const CHECKS_MAX = 6_000;

/** The addresses of an isolated QuickJS runtime and its context. */
export type Runtime = readonly [runtime: number, context: number];

export class QuickJSEngine {
  /** The package's API. It operates on the current runtime, which `enter` selects. */
  vm!: QuickJS;
  values!: QuickJSValues;
  /** Whether the run repeats one that ended in an endless loop. A long call then needn't prove that again. */
  expectsLoop = false;
  /** The unhandled rejections, by promise id. Holding on to the promise keeps its id from being reused. */
  private readonly rejections = new Map<number, { promise: JSValueHandle; reason: JSValueHandle }>();
  private checks = 0;
  /** The size of the memory when it was reserved, and at the current call's first interrupt check. */
  private loadedBytes = 0;
  private firstCheckBytes = 0;
  private onSuspect: (() => void) | undefined;
  private image = new Uint8Array();
  /** The first image, which has no program. */
  private blankImage = this.image;

  /** @param wasm the package's `quickjs.wasm`, as bytes or as a module that a browser has compiled */
  static async load(wasm: QuickJSOptions["wasm"]): Promise<QuickJSEngine> {
    const engine = new QuickJSEngine();
    engine.vm = await QuickJS.create({
      wasm,
      timezoneOffset: 0,
      interruptHandler: () => engine.shouldInterrupt(),
      onUnhandledRejection: (promise, reason, isHandled) => engine.trackRejection(promise, reason, isHandled),
    } satisfies QuickJSOptions);
    // The package creates this handle lazily and caches it, so it must exist before any memory image is saved.
    void engine.vm.undefined;
    engine.values = new QuickJSValues(engine.vm);
    engine.exports.free(engine.exports.malloc(RESERVED));
    engine.keep();
    engine.blankImage = engine.image;
    engine.loadedBytes = engine.memoryBytes;
    return engine;
  }

  /** Whether the memory has outgrown what was reserved. Only a new engine gets the added pages back. */
  get hasGrown(): boolean {
    return this.memoryBytes > this.loadedBytes;
  }

  /**
   * Whether a call since the last {@link restore} has come to the end of its stack, whose bytes are zero until then.
   * The error of an overflow wouldn't do, since a program may catch it. Read this only between calls.
   */
  get hasFilledStack(): boolean {
    const { memory, __stack_pointer: top } = this.exports;
    return new Uint8Array(memory.buffer, (top.value as number) - STACK_MAX, STACK_END).some((byte) => byte !== 0);
  }

  /** Creates a runtime, and makes it the current one. */
  newRuntime(): Runtime {
    const { exports } = this;
    this.enter([0, 0]);
    if (exports.qjs_init() !== 0) throw new Error("QuickJS has no memory for another server");
    exports.qjs_set_memory_limit(MEMORY_MAX_MB * MB);
    exports.qjs_set_max_stack_size(STACK_MAX);
    exports.qjs_set_interrupt_handler(1);
    exports.qjs_set_promise_rejection_handler(1);
    return [exports.qjs_get_runtime_ptr(), exports.qjs_get_context_ptr()];
  }

  /** Begins a call into a runtime. `onSuspect` is called from within it, once, if it seems to be endless. */
  enter([runtime, context]: Runtime, onSuspect?: () => void): void {
    this.checks = 0;
    this.onSuspect = onSuspect;
    this.exports.qjs_set_runtime_and_context(runtime, context);
  }

  /** Returns the reasons of the promises that were rejected since the last call and still have no handler. */
  takeRejections(): JSValueHandle[] {
    if (this.rejections.size === 0) return [];
    const reasons = [...this.rejections.values()].map(({ reason }) => reason);
    this.rejections.clear();
    return reasons;
  }

  /** Saves a memory image of all runtimes. */
  keep(): void {
    const { exports } = this;
    // Find the end of the used memory: a block this large doesn't fit in any gap, so it is allocated after everything
    // else.
    const end = exports.malloc(RESERVED / 8);
    exports.free(end);
    this.image = new Uint8Array(exports.memory.buffer.slice(0, end));
  }

  /** Restores the image that {@link keep} saved. Runtimes created since then are destroyed. */
  restore(): void {
    new Uint8Array(this.exports.memory.buffer).set(this.image);
  }

  /** Destroys the runtimes of all realms, also those in the image. */
  clear(): void {
    this.image = this.blankImage;
    this.restore();
  }

  private get exports(): ReturnType<QuickJS["_getExports"]> {
    return this.vm._getExports();
  }

  private get memoryBytes(): number {
    return this.exports.memory.buffer.byteLength;
  }

  private shouldInterrupt(): boolean {
    if (++this.checks === 1) this.firstCheckBytes = this.memoryBytes;
    const checksMax = this.expectsLoop ? KNOWN_LOOP_CHECKS : SUSPECT_CHECKS;
    if (this.checks > checksMax || this.memoryBytes > this.firstCheckBytes + SUSPECT_GROWTH) {
      const { onSuspect } = this;
      this.onSuspect = undefined;
      onSuspect?.();
    }
    return this.checks > CHECKS_MAX;
  }

  private trackRejection(promise: JSValueHandle, reason: JSValueHandle, isHandled: boolean): void {
    const { identity } = promise;
    if (!isHandled) {
      this.rejections.set(identity, { promise: promise.dup(), reason: reason.dup() });
      return;
    }
    const known = this.rejections.get(identity);
    known?.promise.dispose();
    known?.reason.dispose();
    this.rejections.delete(identity);
  }
}
