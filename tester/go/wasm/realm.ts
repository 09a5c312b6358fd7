/**
 * Runs one server or client of a Go submission in its realm: an isolated instance of its WebAssembly module, with a
 * virtual clock and seeded randomness. The simulator delivers events to it, and collects its effects.
 *
 * An event ends when Go's runtime is about to sleep. The host (the tester's side) then sets one timer, for the earliest
 * of Go's timers.
 *
 * A server may wait while it holds its lock. `Start` then returns in a later event, and inside/realm/peek.go explains
 * what happens to `GetState`.
 *
 * WebAssembly has no preemption, so the kit puts a spinning loop to sleep between events. A loop that seems to poll
 * gets fewer iterations than one that seems to compute. One high limit for both would make every boot of a spinning
 * server expensive.
 */
import { createHash } from "node:crypto";
import { StringDecoder } from "node:string_decoder";
import { EFFECT_COUNT_MAX, EFFECTS_MAX, type WireField } from "../../engine/runtime/wire";
import { EffectChecker } from "../../engine/runtime/effects";
import {
  misuse,
  type Boot,
  type Bootable,
  type Effect,
  type EventIn,
  type Mailbox,
  type RunWarning,
} from "../../engine/runtime/mailbox";
import { FAIR } from "../../engine/sim/luck";
import { takeUnlucky, type Luck } from "../../engine/sim/unlucky-draw";
import { GoClock } from "./clock";
import { Descriptors } from "./descriptors";
import { environmentWith } from "./environment";
import { gobSize } from "./gob-size";
import { Exit, type BootState } from "./imports";
import { GoInspection, type MemoryLayout } from "./inspection";
import type { Receiver } from "./service-fields";
import { InstancePool, type Instance } from "./instances";
import { Goroutines } from "./points";
import { LoggedLines, PrintAllowance } from "./prints";
import type { GoProgram } from "./program";
import {
  bootStep,
  DUMP,
  EFFECTS,
  GO_KILL_GRACE_US,
  nodeStep,
  encodeEvent,
  type GoStep,
  type RawEffect,
} from "./protocol";
import { review } from "./review";
import { describeCrash, describeDeadlock, stackOverflow } from "./stacks";
import { InstrumentedCopy } from "./instrumented-copy";
import { wasm } from "./web-assembly";

/**
 * A call from the tester that blocks this long counts as a deadlock. It is reported before any time limit can expire.
 */
const DEADLOCK_S = 2;

/**
 * How often a server with a blocked call is checked. A longer gap means it was paused, and doesn't count toward a
 * deadlock.
 */
const CHECK_EVERY_NS = 500_000_000;

/**
 * The maximum skew between wall clocks. Skew gives each server its own seed in `rand.NewSource(time.Now().UnixNano())`.
 */
const SKEW_MAX_NS = 1_000_000;

/** The maximum number of characters retained from the runtime's output in one event. */
const RUNTIME_OUTPUT_MAX = 65_536;

/** Thrown to abort an event whose effects far exceed any budget. */
class Flood extends Error {}

/** A compiled Go module, shared by the realms of many runs. */
export class LoadedGo implements Bootable {
  readonly instances: InstancePool;
  readonly instrumentedInstances: InstancePool | undefined;
  readonly checker: EffectChecker;

  constructor(readonly program: GoProgram) {
    const module = new wasm.Module(Buffer.from(program.script, "base64"));
    const foreign = wasm.Module.imports(module).find(
      ({ module }) => !/^(wasi_snapshot_preview1|raftlab)$/.test(module),
    );
    if (foreign !== undefined)
      throw new Error(`it imports ${foreign.module}.${foreign.name}, which the tester doesn't provide`);
    this.instances = new InstancePool(module);
    const { replica, service, go } = program;
    this.instrumentedInstances =
      go.instrumented === undefined
        ? undefined
        : new InstancePool(new wasm.Module(Buffer.from(go.instrumented, "base64")));
    // The skeleton names the type of a service's server.
    this.checker = new EffectChecker(replica.className, service && "any");
  }

  realm(): Mailbox {
    return new GoRealm(this);
  }
}

/**
 * One boot of a server or a client. The simulator drives it as a `Mailbox`, by calling `deliver` and then `collect` for
 * each event. The module calls back into it as its `BootState`, for the time, random bytes, output and effects.
 */
class GoRealm implements Mailbox, BootState {
  readonly hasOwnMicrotasks = true;
  readonly mayWait = true;
  readonly hasOwnTimers = true;
  readonly limitsPrints = true;
  readonly sizeOf = gobSize;
  ended = (): void => this.release();
  chooseStall: Mailbox["chooseStall"];
  texts: readonly string[] = [];
  skewNs = 0;
  readonly files = new Descriptors();
  private readonly clock = new GoClock();
  /** Undefined before the boot, and after the program has ended. */
  private instance: Instance | undefined;
  private readonly inspection: GoInspection;
  private instrumented: InstrumentedCopy | undefined;
  private randomKey = "";
  private draws = 0;
  private luck: Luck = { ...FAIR };
  /**
   * The current event's unvalidated effects, and their size in characters. The `state` effect is stored separately
   * because it must come last.
   */
  private effects: WireField[][] = [];
  private effectCharacters = 0;
  private state: WireField[] | undefined;
  private failure: Effect | undefined;
  /** Why the kit may be the cause if the program crashes now, or "". */
  private crashDoubt = "";
  /** These two fields buffer the submission's output until a line is complete. */
  private readonly decoder = new StringDecoder();
  private line = "";
  private readonly allowance = new PrintAllowance();
  private readonly loggedLines = new LoggedLines();
  private nowUs = 0;
  /** The output of Go's runtime in the current event. */
  private runtimeOutput = "";
  /** The id of the oldest call from the tester that is blocked (or 0), and how long that call has been blocked. */
  private blockedCall = 0;
  private waitedNs = 0;
  private killedAtUs = -Infinity;
  private isInKillGrace = false;
  private goroutines: Goroutines | undefined;
  /** The goroutine that each stall holds. */
  private readonly stalled = new Map<number, number>();

  constructor(private readonly loaded: LoadedGo) {
    this.inspection = new GoInspection(loaded.program.replica);
  }

  deliver(nowUs: number, event: EventIn): void {
    if (event[0] === "luck") this.luck = { draws: event[1], low: event[2], width: event[3] };
    else this.handle(nowUs, event);
  }

  private handle(nowUs: number, event: Exclude<EventIn, ["luck", ...unknown[]]>): void {
    this.nowUs = nowUs;
    this.waitedNs += Math.min(this.clock.advanceTo(nowUs), CHECK_EVERY_NS);
    // A call may be waiting for a stalled goroutine, so its time starts when the last one is released.
    if (this.stalled.size > 0) this.waitedNs = 0;
    this.goroutines?.beginTurn(event[0] === "unstall" ? this.stalled.get(event[1]) : undefined);
    if (event[0] === "unstall") this.stalled.delete(event[1]);
    if (event[0] === "kill") this.killedAtUs = nowUs;
    this.isInKillGrace = nowUs - this.killedAtUs < GO_KILL_GRACE_US;
    const isObsoleteTimer = event[0] === "fire" && !this.clock.recordFiring(event[1]);
    try {
      if (event[0] === "boot") this.boot(JSON.parse(event[1]) as Boot);
      else if (!isObsoleteTimer) this.run(encodeEvent(event));
      // A deadlock. The module answers with its goroutines' stacks, which `effect` turns into the failure.
      if (this.blockedCall !== 0 && this.stalled.size === 0 && this.waitedNs >= DEADLOCK_S * 1e9) this.run(DUMP);
    } catch (error) {
      this.instance = undefined;
      this.failure = this.failureOf(error);
      if (this.crashDoubt !== "") this.effects.push(["log", "doubt", this.crashDoubt]);
    }
  }

  /**
   * Returns the validated effects of the latest event, with a timer for the next wake-up and any failure, and forgets
   * them.
   */
  collect(): Effect[] {
    const { effects: raw, state, failure } = this;
    // Print the runtime's output too: Go's builtin `println` writes to the runtime's descriptor, so its text ends up
    // there.
    if (this.line !== "" || this.runtimeOutput !== "")
      raw.push(...this.prints([this.line, ...this.runtimeOutput.split("\n")].filter((line) => line !== "")));
    const timer = this.instance && this.clock.arm(this.blockedCall === 0 ? Infinity : CHECK_EVERY_NS);
    if (timer !== undefined) raw.push(timer);
    if (state !== undefined && failure === undefined) raw.push(state);
    const effects = this.loaded.checker.check(raw, raw.length);
    if (failure !== undefined) effects.push(failure);
    this.effects = [];
    this.effectCharacters = 0;
    this.runtimeOutput = "";
    this.line = "";
    this.failure = undefined;
    this.state = undefined;
    return effects;
  }

  inspect(): string {
    return (this.instance && this.inspection.changes(this.instance.bytes)) ?? "";
  }

  ran(): string | undefined {
    return this.instrumented?.isAbandoned === false ? this.instrumented.recorder.ran() : undefined;
  }

  probed(): string {
    return this.instrumented?.isAbandoned === false ? this.instrumented.recorder.probed() : "";
  }

  review(): RunWarning[] {
    try {
      return this.instance === undefined ? [] : review(this.instance);
    } catch (error) {
      // The run is over, so the program's crash doesn't count. An error of the kit is rethrown.
      this.instance = undefined;
      this.failureOf(error);
      return [];
    }
  }

  release(): void {
    if (this.instance === undefined) return;
    this.loaded.instances.giveBack(this.instance);
    this.instrumented?.release(this.loaded.instrumentedInstances!);
    this.instance = undefined;
  }

  private boot(boot: Boot): void {
    this.randomKey = boot.dice.key;
    this.skewNs = this.draw(4).readUInt32LE() % SKEW_MAX_NS;
    const { instances, instrumentedInstances, program } = this.loaded;
    if (boot.isInspected && instrumentedInstances !== undefined)
      this.instrumented = new InstrumentedCopy(instrumentedInstances, program.probes ?? [], this);
    this.instance = instances.take(this.instrumented?.watch(this) ?? this);
    this.call((instance) => instance.initialize());
    const { service, hasOwnMessages } = program;
    this.run(hasOwnMessages ? nodeStep(boot, service!) : bootStep(boot));
  }

  private run(step: GoStep): void {
    // Forget the previous due time. The module reports a new one when it becomes idle.
    this.clock.idle(Infinity);
    const blockedCall = this.call((instance) => instance.step(step, this.chooseStall !== undefined)) ?? 0;
    if (blockedCall !== this.blockedCall) this.waitedNs = 0;
    this.blockedCall = blockedCall;
  }

  private call<Result>(call: (instance: Instance) => Result): Result | undefined {
    const { instance, instrumented } = this;
    return (
      instance &&
      (instrumented?.isAbandoned === false ? instrumented.callBoth(instance, this.nowUs, call) : call(instance))
    );
  }

  /** Converts an error caused by the module to a failure, and rethrows any other error. */
  private failureOf(error: unknown): Effect {
    const { runtimeOutput } = this;
    this.runtimeOutput = "";
    if (error instanceof Flood)
      return misuse("this server sends, saves or prints too much in one event: check for a loop that never waits");
    const { name, message } = error as Error;
    if (/call stack size/.test(message)) return stackOverflow();
    if (!(error instanceof Exit) && !/^(Runtime|Range|Link)Error$/.test(name)) throw error;
    return describeCrash(runtimeOutput, message, this.loaded.program.go.loops);
  }

  pass(point: number, goroutine: number): number {
    this.goroutines ??= new Goroutines(this.loaded.program.go.points ?? []);
    const segment = this.goroutines.pass(goroutine, point);
    const stall = (segment && this.chooseStall?.(segment)) ?? 0;
    if (stall !== 0) this.stalled.set(stall, goroutine);
    return stall;
  }

  readClockNs(): number {
    return this.clock.read();
  }

  draw(bytes: number): Buffer {
    return createHash("shake256", { outputLength: bytes })
      .update(`${this.randomKey} ${this.draws++}`)
      .digest();
  }

  unlucky(fair: number): number {
    return takeUnlucky(this.luck, fair) ?? -1;
  }

  idle(delayNs: number): void {
    this.clock.idle(delayNs);
  }

  sleep(delayNs: number): void {
    this.clock.skip(delayNs);
  }

  write(descriptor: number, bytes: Buffer): void {
    if (descriptor === 2) {
      this.runtimeOutput = (this.runtimeOutput + bytes.toString()).slice(-RUNTIME_OUTPUT_MAX);
      return;
    }
    if (this.loggedLines.repeats(bytes, "console")) return;
    const lines = this.decoder.write(bytes).split("\n");
    lines[0] = this.line + lines[0];
    this.line = lines.pop()!;
    if (this.line.length > EFFECTS_MAX) throw new Flood();
    for (const print of this.prints(lines)) this.add(print);
  }

  writeLog(bytes: Buffer): void {
    for (const print of this.prints(this.loggedLines.linesOf(bytes))) this.add(print);
  }

  get environment(): string[] {
    return environmentWith(this.loaded.program.go.environment);
  }

  private prints(lines: readonly string[]): WireField[][] {
    return lines.flatMap((line) => this.allowance.take(line, this.nowUs) ?? []).map((line) => ["log", "log", line]);
  }

  /**
   * Receives one effect from the module. It handles those that are meant for the realm itself, and queues the others
   * for `collect`.
   */
  effect(kind: number, raw: RawEffect): void {
    const fields = EFFECTS[kind]?.(...raw) ?? ["unknown"];
    const { go } = this.loaded.program;
    if (this.isInKillGrace && (fields[0] === "send" || fields[0] === "save")) return;
    if (fields[0] === "state") this.state = fields;
    else if (fields[0] === "layout") this.inspection.layout = fields.slice(1) as MemoryLayout;
    else if (fields[0] === "receiver") this.inspection.addReceiver(fields.slice(1) as Receiver);
    else if (fields[0] === "goroutines") this.failure = describeDeadlock(raw[3], DEADLOCK_S, go.loops);
    else if (fields[0] === "holdTimers") this.clock.holdTimers(fields[1] === true);
    else if (fields[0] === "crashDoubt") this.crashDoubt = raw[3];
    else this.add(fields);
  }

  private add(fields: WireField[]): void {
    if (this.effects.length > EFFECT_COUNT_MAX || this.effectCharacters > EFFECTS_MAX) throw new Flood();
    for (const field of fields) if (typeof field === "string") this.effectCharacters += field.length;
    this.effects.push(fields);
  }
}
