/**
 * A second JavaScript engine, which runs the kit's script and the submission's script in QuickJS.
 *
 * QuickJS shares no code with V8, so a trace that is identical in both doesn't depend on either. This file doesn't need
 * Node, because the caller supplies the engine's code.
 *
 * A run accepts any program that can boot in realms. So QuickJS-ng runs the same scripts as V8, with one runtime for
 * each realm.
 */
import { JSException, type JSValueHandle, type QuickJSOptions } from "quickjs-wasi";
import { getOrInsert } from "../../base/get-or-insert";
import type { Program } from "./program";
import { EffectReader } from "./effect-reader";
import { INSIDE_NAME, SUBMISSION_NAME, TAKE_ENTRY_POINTS } from "./entries";
import type { Bootable, Effect, EventIn, Mailbox } from "./mailbox";
import { MEMORY_MAX_MB, QuickJSEngine, type Runtime } from "./quickjs-engine";
import { FROM_ASYNC_AS_IN_V8 } from "./quickjs-from-async";
import type { WireField } from "./wire";

/**
 * The maximum number of realms kept loaded between runs. Restoring all of them takes a few milliseconds, about as long
 * as loading the scripts into a single realm.
 */
const PRELOADED_MAX = 24;

/** Nearly every suite needs this many. A realm that is loaded during a run has to be loaded again after it. */
const PRELOADED_AT_FIRST = 5;

/** The bytecode of the kit's script, by its text. It is the same for every program, and slow to compile. */
const compiledInside = new Map<string, Uint8Array>();

/** A program loaded in QuickJS. Its realms use memory until all of them have been released. */
export class QuickJSProgram implements Bootable {
  private readonly reader: EffectReader;
  /** The kit's script and the submission's, compiled once. */
  private readonly scripts: Bytecodes;
  /** The runtimes that are part of the engine's memory image. */
  private readonly preloaded: LoadedRuntime[] = [];
  /** The number of realms since the image was restored, and those of them that haven't been released. */
  private used = 0;
  private readonly live = new Set<Mailbox>();
  private hadFilledStack = false;

  /** `inside` is the text of the kit's own script. */
  static async load(program: Program, inside: string, wasm: QuickJSOptions["wasm"]): Promise<QuickJSProgram> {
    return new QuickJSProgram(program, inside, await QuickJSEngine.load(wasm));
  }

  private constructor(
    readonly program: Program,
    private readonly inside: string,
    private readonly engine: QuickJSEngine,
  ) {
    this.reader = new EffectReader(program);
    this.scripts = [
      getOrInsert(compiledInside, inside, () => engine.vm.compile(inside, INSIDE_NAME)),
      engine.vm.compile(program.script, SUBMISSION_NAME),
    ];
    // The compiler's use of the stack must not become part of the image.
    engine.restore();
    this.preload(PRELOADED_AT_FIRST);
  }

  /** Loads another program into this one's engine, which the browser has warmed up. This one can't run anymore. */
  replaceWith(program: Program): QuickJSProgram {
    this.engine.clear();
    return new QuickJSProgram(program, this.inside, this.engine);
  }

  realm(): Mailbox {
    // The simulation before has ended, so this one can use the same runtimes.
    if (this.live.size === 0) this.reset();
    const loaded = this.preloaded[this.used++] ?? this.loadRuntime();
    const realm: Mailbox = new QuickJSRealm(this.engine, loaded, this.reader, () => this.live.delete(realm));
    this.live.add(realm);
    return realm;
  }

  /** Whether runs have used so much memory that a caller with more runs should load the program again. */
  get isSpent(): boolean {
    return this.engine.hasGrown;
  }

  /** Whether a server has used up its stack since the last {@link end}. Under V8, it would have had far more. */
  get hasFilledStack(): boolean {
    return this.hadFilledStack || this.engine.hasFilledStack;
  }

  /**
   * Stops the next run's first long loop early. That would fail a correct program, so it is only for the replay of a
   * run that ended in an endless loop. With probes, counting all its steps again takes ten times as long as the run.
   */
  expectEndlessLoop(): void {
    this.engine.expectsLoop = true;
  }

  /** Resets the engine at the end of a run and its follow-ups, and preloads realms for the next one. */
  end(): void {
    this.reset();
    this.live.clear();
    this.hadFilledStack = false;
    this.engine.expectsLoop = false;
  }

  private reset(): void {
    if (this.used === 0) return;
    this.hadFilledStack = this.hasFilledStack;
    this.engine.restore();
    this.preload(Math.min(this.used, PRELOADED_MAX));
    this.used = 0;
  }

  private preload(count: number): void {
    if (count <= this.preloaded.length) return;
    while (this.preloaded.length < count) this.preloaded.push(this.loadRuntime());
    this.engine.keep();
  }

  private loadRuntime(): LoadedRuntime {
    const { vm } = this.engine;
    const [inside, submission] = this.scripts;
    const runtime = this.engine.newRuntime();
    vm.evalCode(FROM_ASYNC_AS_IN_V8, INSIDE_NAME);
    vm.evalBytecode(inside);
    const taken = vm.evalCode(TAKE_ENTRY_POINTS, INSIDE_NAME);
    const entryPoints = Object.fromEntries(ENTRY_POINTS.map((name) => [name, taken.getProp(name)]));
    vm.evalBytecode(submission);
    return { runtime, entryPoints: entryPoints as LoadedRuntime["entryPoints"] };
  }
}

type Bytecodes = readonly [inside: Uint8Array, submission: Uint8Array];

/** The entry points that the code inside the realm exposes to its host (inside/main.ts). */
const ENTRY_POINTS = [
  "deliver",
  "collect",
  "outbox",
  "inspect",
  "printedAt",
  "busyFrames",
  "branches",
  "ran",
  "probed",
  "rejected",
  "exhaustSteps",
  "interrupted",
] as const;
type EntryPoint = (typeof ENTRY_POINTS)[number];

/** A runtime that has run both scripts, but hasn't booted. */
interface LoadedRuntime {
  runtime: Runtime;
  entryPoints: Readonly<Record<EntryPoint, JSValueHandle>>;
}

/** What QuickJS throws if an allocation fails. If it has no memory left for that error either, it throws null. */
const OUT_OF_MEMORY = "InternalError: out of memory";
const THROWN_NULL = "null, which is not an Error";

class QuickJSRealm implements Mailbox {
  readonly hasOwnMicrotasks = true;
  exceededMemoryMb: number | undefined;
  onWarning: Mailbox["onWarning"];
  /** Whether an event was cut short. The microtasks that it left behind never run. */
  private isAborted = false;
  /** Set on release. These answers may still be asked for when the runtime belongs to another realm. */
  private lastAnswers: Partial<Record<EntryPoint, string>> | undefined;

  constructor(
    private readonly engine: QuickJSEngine,
    private readonly loaded: LoadedRuntime,
    private readonly reader: EffectReader,
    private readonly onRelease: () => void,
  ) {}

  release(): void {
    this.lastAnswers = { busyFrames: this.invoke("busyFrames"), branches: this.invoke("branches") };
    this.onRelease();
  }

  deliver(nowUs: number, event: EventIn): void {
    this.run(() => this.call("deliver", [nowUs, ...event]));
  }

  collect(): Effect[] {
    // If `getState` is interrupted, the first call returns nothing, and the second one leaves `getState` out.
    const rows = this.run(this.readOutbox) ?? this.run(this.readOutbox) ?? [];
    const effects = this.reader.read(rows, rows.length, this.onWarning);
    const failedAt = effects.findIndex((effect) => effect[0] === "throw" && this.isOutOfMemory(effect[2]));
    if (failedAt < 0) return effects;
    this.exceededMemoryMb = MEMORY_MAX_MB;
    return effects.slice(0, failedAt);
  }

  inspect(): string {
    return this.invoke("inspect");
  }

  printedAt(): string[] {
    return this.reader.places(this.invoke("printedAt"));
  }

  busyFrames(): string[] {
    return this.reader.frames(this.invoke("busyFrames"));
  }

  branches(): string {
    return this.invoke("branches");
  }

  ran(): string {
    return this.invoke("ran");
  }

  probed(): string {
    return this.invoke("probed");
  }

  private readonly readOutbox = (): WireField[][] =>
    this.engine.values.readRows(this.loaded.entryPoints.outbox, this.call("collect") as number);

  /** Calls an entry point that returns text. Returns "" if it was cut short. */
  private invoke(entryPoint: EntryPoint, ...given: string[]): string {
    const answer = this.lastAnswers?.[entryPoint] ?? this.run(() => this.call(entryPoint, given));
    return typeof answer === "string" ? answer : "";
  }

  /** Does some work in this realm, and runs the microtasks that it queued. Returns undefined if it was cut short. */
  private run<Answer>(work: () => Answer): Answer | undefined {
    if (this.lastAnswers !== undefined) throw new Error("a realm was used after its release");
    const { engine } = this;
    const { vm } = engine;
    engine.enter(this.loaded.runtime, this.watchSteps);
    try {
      const answer = work();
      if (!this.isAborted) vm.executePendingJobs();
      for (const reason of engine.takeRejections())
        vm.callFunction(this.loaded.entryPoints.rejected, vm.undefined, reason);
      return answer;
    } catch (error) {
      if (!(error instanceof JSException)) throw error;
      this.abort(error);
      return undefined;
    } finally {
      // Discard this runtime's remaining rejections, so that they don't reach another runtime.
      engine.takeRejections();
    }
  }

  /** Lets the step counter find the endless loop now, as it would have in the end. */
  private readonly watchSteps = (): void => void this.call("exhaustSteps");

  /** The kit's script catches every error, unless it is an interrupt or there is no memory left to report it. */
  private abort(error: JSException): void {
    const isFirst = !this.isAborted;
    this.isAborted = true;
    if (error.message !== "interrupted") this.exceededMemoryMb = MEMORY_MAX_MB;
    else if (isFirst) this.invoke("interrupted", error.stack ?? "");
  }

  private isOutOfMemory(thrown: string): boolean {
    return thrown === OUT_OF_MEMORY || (thrown === THROWN_NULL && this.engine.hasGrown);
  }

  private call(entryPoint: EntryPoint, given: readonly WireField[] = []): WireField {
    return this.engine.values.call(this.loaded.entryPoints[entryPoint], given);
  }
}
