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
import type { Program } from "./program";
import { EffectReader } from "./effect-reader";
import { INSIDE_NAME, SUBMISSION_NAME, TAKE_ENTRY_POINTS } from "./entries";
import type { Bootable, Effect, EventIn, Mailbox } from "./mailbox";
import { MEMORY_MAX_MB, QuickJSEngine, type Runtime } from "./quickjs-engine";
import type { WireField } from "./wire";

/**
 * The maximum number of realms kept loaded between runs. Restoring all of them takes a few milliseconds, about as long
 * as loading the scripts into a single realm.
 */
const PRELOADED_MAX = 24;

/** A program loaded in QuickJS. Its realms use memory until {@link QuickJSProgram.end} is called. */
export class QuickJSProgram implements Bootable {
  private readonly reader: EffectReader;
  /** The kit's script and the submission's, compiled once. */
  private readonly scripts: Bytecodes;
  /** The realms that were loaded before the run. */
  private readonly preloaded: QuickJSRealm[] = [];
  private used = 0;

  /** `inside` is the text of the kit's own script. */
  static async load(program: Program, inside: string, wasm: QuickJSOptions["wasm"]): Promise<QuickJSProgram> {
    return new QuickJSProgram(program, inside, await QuickJSEngine.load(wasm));
  }

  private constructor(
    readonly program: Program,
    inside: string,
    private readonly engine: QuickJSEngine,
  ) {
    this.reader = new EffectReader(program);
    this.scripts = [engine.vm.compile(inside, INSIDE_NAME), engine.vm.compile(program.script, SUBMISSION_NAME)];
  }

  realm(): Mailbox {
    return this.preloaded[this.used++] ?? this.newRealm();
  }

  /** Whether runs have used so much memory that a caller with more runs should load the program again. */
  get isSpent(): boolean {
    return this.engine.hasGrown;
  }

  /** Whether a server has used up its stack since the last {@link end}. Under V8, it would have had far more. */
  get hasFilledStack(): boolean {
    return this.engine.hasFilledStack;
  }

  /**
   * Stops the next run's first long loop early. That would fail a correct program, so it is only for the replay of a
   * run that ended in an endless loop. With probes, counting all its steps again takes ten times as long as the run.
   */
  expectEndlessLoop(): void {
    this.engine.expectsLoop = true;
  }

  /** Resets the engine at the end of a run, and preloads realms for the next one. */
  end(): void {
    this.engine.restore();
    const needed = Math.min(this.used, PRELOADED_MAX);
    this.used = 0;
    if (needed <= this.preloaded.length) return;
    while (this.preloaded.length < needed) this.preloaded.push(this.newRealm());
    this.engine.keep();
  }

  private newRealm(): QuickJSRealm {
    return new QuickJSRealm(this.engine, this.scripts, this.reader);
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

/** What QuickJS throws if an allocation fails. If it has no memory left for that error either, it throws null. */
const OUT_OF_MEMORY = "InternalError: out of memory";
const THROWN_NULL = "null, which is not an Error";

class QuickJSRealm implements Mailbox {
  readonly hasOwnMicrotasks = true;
  private readonly runtime: Runtime;
  private readonly entryPoints: Readonly<Record<EntryPoint, JSValueHandle>>;
  exceededMemoryMb: number | undefined;
  onWarning: Mailbox["onWarning"];
  /** Whether an event was cut short. The microtasks that it left behind never run. */
  private isAborted = false;

  constructor(
    private readonly engine: QuickJSEngine,
    [inside, submission]: Bytecodes,
    private readonly reader: EffectReader,
  ) {
    const { vm } = engine;
    this.runtime = engine.newRuntime();
    vm.evalBytecode(inside);
    const entryPoints = vm.evalCode(TAKE_ENTRY_POINTS, INSIDE_NAME);
    this.entryPoints = Object.fromEntries(ENTRY_POINTS.map((name) => [name, entryPoints.getProp(name)])) as Record<EntryPoint, JSValueHandle>;
    vm.evalBytecode(submission);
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
    this.engine.values.readRows(this.entryPoints.outbox, this.call("collect") as number);

  /** Calls an entry point that returns text. Returns "" if it was cut short. */
  private invoke(entryPoint: EntryPoint, ...given: string[]): string {
    const answer = this.run(() => this.call(entryPoint, given));
    return typeof answer === "string" ? answer : "";
  }

  /** Does some work in this realm, and runs the microtasks that it queued. Returns undefined if it was cut short. */
  private run<Answer>(work: () => Answer): Answer | undefined {
    const { engine } = this;
    const { vm } = engine;
    engine.enter(this.runtime, this.watchSteps);
    try {
      const answer = work();
      if (!this.isAborted) vm.executePendingJobs();
      for (const reason of engine.takeRejections()) vm.callFunction(this.entryPoints.rejected, vm.undefined, reason);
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
    return this.engine.values.call(this.entryPoints[entryPoint], given);
  }
}
