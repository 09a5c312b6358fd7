/**
 * QuickJS itself: one instance of WebAssembly with many runtimes in it. Its package is there for those who have the
 * instructor's repository.
 *
 * The package makes an instance for each runtime, and can't do so in the middle of an event. So this file, and no other, calls
 * the functions of the instance that the package keeps to itself.
 */
// @ts-expect-error -- the package is an ES module, which esbuild turns into CommonJS with this file
import { JSValueHandle, QuickJS, type QuickJSOptions } from "quickjs-wasi";

/** Memory of one server, bytes. */
const MEMORY_MAX = 256 * 1_048_576;

/** What one server's calls may fill: WebAssembly's own calls lie on the host's stack, which has about a megabyte. */
const STACK_MAX = 192 * 1_024;

/**
 * The allocator gets so much at the start, bytes. Pages cost nothing until they are used, and those that it takes later are
 * lost to it with each {@link QuickJSEngine.restore}.
 */
const RESERVED = 128 * 1_048_576;

/** QuickJS asks this often in one event whether it shall go on. What has no counted steps ends here: a pattern, a sort. */
const ASKED_MAX = 2_000;

/** One isolated world, by its addresses. */
export type Runtime = readonly [runtime: number, context: number];

export class QuickJSEngine {
  /** Works in the runtime that was entered last. */
  vm!: QuickJS;
  /** The reasons of rejected promises that have no handler, by promise. Holding a promise keeps its number its own. */
  private readonly rejections = new Map<number, { promise: JSValueHandle; reason: JSValueHandle }>();
  private asked = 0;
  private image = new Uint8Array();

  /** @param wasm the package's `quickjs.wasm`, or what a browser has compiled of it */
  static async load(wasm: QuickJSOptions["wasm"]): Promise<QuickJSEngine> {
    const engine = new QuickJSEngine();
    engine.vm = await QuickJS.create({
      wasm,
      timezoneOffset: 0,
      interruptHandler: () => ++engine.asked > ASKED_MAX,
      onUnhandledRejection: (promise, reason, isHandled) => engine.note(promise, reason, isHandled),
    });
    // The package makes this handle when it is first needed, and keeps it: it has to be in every image.
    void engine.vm.undefined;
    engine.exports.free(engine.exports.malloc(RESERVED));
    engine.keep();
    return engine;
  }

  /** Makes a runtime, and enters it. */
  newRuntime(): Runtime {
    const { exports } = this;
    this.enter([0, 0]);
    if (exports.qjs_init() !== 0) throw new Error("QuickJS has no memory for another server");
    exports.qjs_set_memory_limit(MEMORY_MAX);
    exports.qjs_set_max_stack_size(STACK_MAX);
    exports.qjs_set_interrupt_handler(1);
    exports.qjs_set_promise_rejection_handler(1);
    return [exports.qjs_get_runtime_ptr(), exports.qjs_get_context_ptr()];
  }

  enter([runtime, context]: Runtime): void {
    this.asked = 0;
    this.exports.qjs_set_runtime_and_context(runtime, context);
  }

  /** A text in the runtime that was entered last. In a browser, encoding it takes longer than most events do. */
  newString(text: string): JSValueHandle {
    if (/[^ -~]/.test(text)) return this.vm.newString(text);
    const { exports } = this;
    const address = exports.malloc(text.length + 1);
    const bytes = new Uint8Array(exports.memory.buffer, address, text.length);
    for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
    const made = new JSValueHandle(this.vm, exports.qjs_new_string(address, text.length));
    exports.free(address);
    return made;
  }

  /** The reasons of promises that were rejected since the last call, and still have no handler. */
  takeRejections(): JSValueHandle[] {
    if (this.rejections.size === 0) return [];
    const reasons = [...this.rejections.values()].map(({ reason }) => reason);
    this.rejections.clear();
    return reasons;
  }

  /** Remembers all runtimes as they are now. */
  keep(): void {
    const { exports } = this;
    // A block of this size fits only after everything that is in use.
    const end = exports.malloc(RESERVED / 8);
    exports.free(end);
    this.image = new Uint8Array(exports.memory.buffer.slice(0, end));
  }

  /** Undoes everything since {@link keep}: later runtimes are gone. */
  restore(): void {
    new Uint8Array(this.exports.memory.buffer).set(this.image);
  }

  private get exports(): ReturnType<QuickJS["_getExports"]> {
    return this.vm._getExports();
  }

  private note(promise: JSValueHandle, reason: JSValueHandle, isHandled: boolean): void {
    const { identity } = promise;
    if (!isHandled) return void this.rejections.set(identity, { promise: promise.dup(), reason: reason.dup() });
    const known = this.rejections.get(identity);
    known?.promise.dispose();
    known?.reason.dispose();
    this.rejections.delete(identity);
  }
}
