/** A realm for a submission in Go: an instance of its WebAssembly module, with our clock and our dice. */
import { createHash } from "node:crypto";
import { StringDecoder } from "node:string_decoder";
import { EffectChecker } from "../effects";
import { misuse, type Boot, type Bootable, type Effect, type EventIn, type Mailbox } from "../mailbox";
import { EFFECT_COUNT_MAX, EFFECTS_MAX, type Field } from "../wire";
import { GoClock } from "./clock";
import { Descriptors } from "./descriptors";
import { environmentWith } from "./environment";
import { gobSize } from "./gob-size";
import { Exit, type World } from "./imports";
import { Inspection, type Layout } from "./inspection";
import { Instances, type Instance } from "./instances";
import { LoggedLines, PrintAllowance } from "./prints";
import type { GoProgram } from "./program";
import { bootStep, DUMP, EFFECTS, LAST_ROUND_US, nodeStep, stepOf, type Step, type Told } from "./protocol";
import { crashOf, deadlockOf, stackOverflow } from "./stacks";
import { wasm } from "./web-assembly";

/** A call of the tester's that waits for so long is a deadlock. A demand takes longer, so this is found first. */
const DEADLOCK_S = 2;

/** While a call waits, the server is looked at so often. A longer gap was a pause, and doesn't count. */
const LOOK_NS = 500_000_000;

/** The dates of two servers differ by up to this, so that `rand.NewSource(time.Now().UnixNano())` gives each its own dice. */
const SKEW_MAX_NS = 1_000_000;

/** Characters that are kept of what the runtime prints in one event. */
const REPORT_MAX = 65_536;

/** Ends an event that does more than any budget allows. */
class Flood extends Error {}

/** A Go program that is ready for the realms of many runs. */
export class LoadedGo implements Bootable {
  readonly instances: Instances;
  readonly checker: EffectChecker;

  constructor(readonly program: GoProgram) {
    const module = new wasm.Module(Buffer.from(program.script, "base64"));
    const foreign = wasm.Module.imports(module).find(
      ({ module }) => !/^(wasi_snapshot_preview1|raftlab)$/.test(module),
    );
    if (foreign !== undefined) throw new Error(`it imports ${foreign.module}.${foreign.name} from outside`);
    this.instances = new Instances(module);
    const { replica, service, hasOwnMessages } = program;
    this.checker = new EffectChecker(replica.className, hasOwnMessages ? "any" : service && [service.server.className]);
  }

  realm(): Mailbox {
    return new GoRealm(this);
  }
}

class GoRealm implements Mailbox, World {
  readonly hasOwnMicrotasks = true;
  readonly mayWait = true;
  readonly limitsPrints = true;
  readonly sizeOf = gobSize;
  ended = (): void => this.release();
  texts: readonly string[] = [];
  skewNs = 0;
  readonly files = new Descriptors();
  private readonly clock = new GoClock();
  /** Undefined before the boot, and after the program has ended. */
  private instance: Instance | undefined;
  private inspection: Inspection | undefined;
  private diceKey = "";
  private draws = 0;
  /** The effects of this event before they are checked, and their characters. The state comes last, so it stands apart. */
  private effects: Field[][] = [];
  private size = 0;
  private state: Field[] | undefined;
  private failure: Effect | undefined;
  /** The last line that the submission has printed, if it has no end yet. */
  private readonly decoder = new StringDecoder();
  private line = "";
  private readonly allowance = new PrintAllowance();
  private readonly loggedLines = new LoggedLines();
  private nowUs = 0;
  /** What the runtime has printed in this event. */
  private report = "";
  /** The oldest call of the tester's that hasn't returned, or 0, and how long it has waited. */
  private waiting = 0;
  private waitedNs = 0;
  private killedAtUs = -Infinity;
  private isInLastRound = false;

  constructor(private readonly loaded: LoadedGo) {}

  deliver(nowUs: number, event: EventIn): void {
    this.nowUs = nowUs;
    this.waitedNs += Math.min(this.clock.advanceTo(nowUs), LOOK_NS);
    if (event[0] === "kill") this.killedAtUs = nowUs;
    this.isInLastRound = nowUs - this.killedAtUs < LAST_ROUND_US;
    const isNeedless = event[0] === "fire" && !this.clock.fired(event[1]);
    try {
      if (event[0] === "boot") this.boot(JSON.parse(event[1]) as Boot);
      else if (!isNeedless) this.run(stepOf(event));
      if (this.waiting !== 0 && this.waitedNs >= DEADLOCK_S * 1e9) this.run(DUMP);
    } catch (error) {
      this.instance = undefined;
      this.failure = this.failureOf(error);
    }
  }

  collect(): Effect[] {
    const { effects: told, state, failure } = this;
    // The builtin println prints as the runtime does.
    if (this.line !== "" || this.report !== "")
      told.push(...this.prints([this.line, ...this.report.split("\n")].filter((line) => line !== "")));
    const timer = this.instance && this.clock.arm(this.waiting === 0 ? Infinity : LOOK_NS);
    if (timer !== undefined) told.push(timer);
    if (state !== undefined && failure === undefined) told.push(state);
    const effects = this.loaded.checker.check(told, told.length);
    if (failure !== undefined) effects.push(failure);
    this.effects = [];
    this.size = 0;
    this.line = this.report = "";
    this.state = this.failure = undefined;
    return effects;
  }

  inspect(): string {
    return (this.instance && this.inspection?.changes(this.instance.bytes)) ?? "";
  }

  ran(): string {
    return this.instance?.ran() ?? "";
  }

  release(): void {
    if (this.instance !== undefined) this.loaded.instances.giveBack(this.instance);
    this.instance = undefined;
  }

  private boot(boot: Boot): void {
    this.diceKey = boot.dice.key;
    this.skewNs = this.draw(4).readUInt32LE() % SKEW_MAX_NS;
    this.instance = this.loaded.instances.take(this);
    this.instance.initialize();
    const { service, hasOwnMessages } = this.loaded.program;
    this.run(hasOwnMessages ? nodeStep(boot, service!) : bootStep(boot));
  }

  private run(step: Step): void {
    this.clock.idle(Infinity);
    const waiting = this.instance?.step(step) ?? 0;
    if (waiting !== this.waiting) this.waitedNs = 0;
    this.waiting = waiting;
  }

  /** @throws the error itself, unless the module has caused it */
  private failureOf(error: unknown): Effect {
    const { report } = this;
    this.report = "";
    if (error instanceof Flood)
      return misuse("this server does more in one event than the tester can hold: a loop never waits");
    const { name, message } = error as Error;
    if (/call stack size/.test(message)) return stackOverflow();
    if (!(error instanceof Exit) && !/^(Runtime|Range|Link)Error$/.test(name)) throw error;
    return crashOf(report, message, this.loaded.program.go.loops);
  }

  readClockNs(): number {
    return this.clock.read();
  }

  draw(bytes: number): Buffer {
    return createHash("shake256", { outputLength: bytes }).update(`${this.diceKey} ${this.draws++}`).digest();
  }

  idle(delayNs: number): void {
    this.clock.idle(delayNs);
  }

  sleep(delayNs: number): void {
    this.clock.skip(delayNs);
  }

  write(descriptor: number, bytes: Buffer): void {
    if (descriptor === 2) return void (this.report = (this.report + bytes.toString()).slice(-REPORT_MAX));
    if (this.loggedLines.repeats(bytes, "console")) return;
    const lines = this.decoder.write(bytes).split("\n");
    lines[0] = this.line + lines[0];
    this.line = lines.pop()!;
    if (this.line.length > EFFECTS_MAX) throw new Flood();
    for (const print of this.prints(lines)) this.add(print);
  }

  logged(bytes: Buffer): void {
    for (const print of this.prints(this.loggedLines.linesOf(bytes))) this.add(print);
  }

  get environment(): string[] {
    return environmentWith(this.loaded.program.go.environment);
  }

  private prints(lines: readonly string[]): Field[][] {
    return lines.flatMap((line) => this.allowance.take(line, this.nowUs) ?? []).map((line) => ["log", "log", line]);
  }

  effect(kind: number, told: Told): void {
    const fields = EFFECTS[kind]?.(...told) ?? ["unknown"];
    const { replica, go } = this.loaded.program;
    if (this.isInLastRound && (fields[0] === "send" || fields[0] === "save")) return;
    if (fields[0] === "state") this.state = fields;
    else if (fields[0] === "layout") this.inspection = new Inspection(fields.slice(1) as Layout, replica);
    else if (fields[0] === "goroutines") this.failure = deadlockOf(told[3], DEADLOCK_S, go.loops);
    else if (fields[0] === "holdTimers") this.clock.holdTimers(fields[1] === true);
    else this.add(fields);
  }

  private add(fields: Field[]): void {
    if (this.effects.length > EFFECT_COUNT_MAX || this.size > EFFECTS_MAX) throw new Flood();
    for (const field of fields) if (typeof field === "string") this.size += field.length;
    this.effects.push(fields);
  }
}
