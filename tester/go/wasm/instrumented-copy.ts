/**
 * Runs the instrumented build of a Go server beside the graded one, to learn which lines ran and which values they
 * read. Go's runtime reads the clock and draws random numbers for its own bookkeeping, and how often depends on the
 * code, so a second build can't repeat a run by itself. The graded instance therefore makes the run, and its
 * instrumented copy repeats each step (one call into the module) without deciding anything: it gets the graded one's
 * times, stalls and schedule (schedule.ts).
 *
 * The copy's reports count only as long as both run the same goroutines and have the same effects. They may not if the
 * program depends on addresses, as the order of a map with pointers as keys does. The copy also stops after
 * `EFFECTS_MAX` effects.
 */
import { Descriptors } from "./descriptors";
import type { BootState, CallingInstance } from "./imports";
import type { Instance, InstancePool } from "./instances";
import type { GoProbe } from "./program";
import { EFFECTS, type RawEffect } from "./protocol";
import { GoRecorder, type Note } from "./recorder";
import { Schedule } from "./schedule";

/** A time that the graded instance's program asked for, or the time at which all its goroutines were blocked. */
interface Anchor {
  atNs: number;
  isIdle: boolean;
}

/** These effects hold addresses, which differ between the builds. */
const WITH_ADDRESSES: readonly unknown[] = ["layout", "receiver", "goroutines"];

/**
 * A server with more effects is in a storm of messages, which only repeats itself. Following it further would double
 * the time of an already slow run.
 */
const EFFECTS_MAX = 25_000;

/** What the graded instance got and did in one step, in order. */
class StepScript {
  firstNs: number | undefined;
  lastNs = 0;
  readonly anchors: Anchor[] = [];
  readonly draws: Uint8Array[] = [];
  readonly fractions: number[] = [];
  readonly stalls: number[] = [];
  readonly effects: string[] = [];
}

/**
 * The instrumented instance, and the `BootState` (clock, randomness and other imports) that feeds it from the script of
 * the graded instance's latest step.
 */
export class InstrumentedCopy implements BootState {
  readonly recorder: GoRecorder;
  /**
   * True once the instrumented copy has diverged from the graded instance, or has reached `EFFECTS_MAX`. It then stops.
   */
  isAbandoned = false;
  texts: readonly string[] = [];
  readonly files = new Descriptors();
  readonly skewNs: number;
  readonly environment: readonly string[];
  private readonly instance: Instance;
  private readonly schedule = new Schedule();
  private script = new StepScript();
  /** The position in the script's anchors. */
  private nextAnchor = 0;
  private effects: string[] = [];
  private effectsLeft = EFFECTS_MAX;
  private nowNs = 0;
  private nowUs = 0;

  constructor(instances: InstancePool, probes: readonly GoProbe[], graded: BootState) {
    this.recorder = new GoRecorder(probes);
    this.skewNs = graded.skewNs;
    this.environment = graded.environment;
    this.instance = instances.take(this);
  }

  /** Returns a wrapper of the graded instance's `BootState` that also records its inputs and effects in the script. */
  watch(graded: BootState): BootState {
    return Object.assign(Object.create(graded) as BootState, {
      readClockNs: (isAsked: boolean) => {
        const atNs = graded.readClockNs(isAsked);
        this.script.lastNs = atNs;
        this.script.firstNs ??= atNs;
        if (isAsked) this.script.anchors.push({ atNs, isIdle: false });
        return atNs;
      },
      idle: (delayNs: number) => {
        this.script.anchors.push({ atNs: this.script.lastNs, isIdle: true });
        graded.idle(delayNs);
      },
      draw: (bytes: number) => appendTo(this.script.draws, graded.draw(bytes)),
      unlucky: (fair: number) => appendTo(this.script.fractions, graded.unlucky(fair)),
      pass: (point: number, goroutine: number) => appendTo(this.script.stalls, graded.pass(point, goroutine)),
      passInRuntime: (point, stackPointer, caller) =>
        this.schedule.record(point, stackPointer, caller, this.script.lastNs),
      effect: (kind: number, raw: RawEffect) => {
        this.script.effects.push(keyOf(kind, raw));
        graded.effect(kind, raw);
      },
      write: graded.write.bind(graded),
      writeLog: graded.writeLog.bind(graded),
      sleep: graded.sleep.bind(graded),
    } satisfies Partial<BootState>);
  }

  /**
   * Makes a call to the graded instance, and then the same call to the instrumented copy, even if the first one throws.
   */
  callBoth<Result>(graded: Instance, nowUs: number, call: (instance: Instance) => Result): Result {
    this.script = new StepScript();
    this.schedule.beginStep(graded, this.instance);
    let hasCrashed = true;
    try {
      const result = call(graded);
      hasCrashed = false;
      return result;
    } finally {
      this.nowUs = nowUs;
      this.isAbandoned ||=
        this.replayAndDetectCrash(call) !== hasCrashed ||
        !this.schedule.isRepeated ||
        this.effects.join() !== this.script.effects.join();
      this.effectsLeft -= this.effects.length;
      if (this.effectsLeft < 0) this.isAbandoned = true;
    }
  }

  release(instances: InstancePool): void {
    if (!this.isAbandoned) instances.giveBack(this.instance);
  }

  /** Gives the program the times of the script. The runtime gets times between those. */
  readClockNs(isAsked: boolean): number {
    const anchor = this.script.anchors.at(this.nextAnchor);
    if (anchor === undefined) return ++this.nowNs;
    if (isAsked && !anchor.isIdle) this.nextAnchor++;
    this.nowNs = isAsked || anchor.isIdle ? anchor.atNs : Math.min(this.nowNs + 1, anchor.atNs);
    return this.nowNs;
  }

  /** Skips to the time at which the graded instance next had all its goroutines blocked. */
  idle(): void {
    const { anchors } = this.script;
    while (this.nextAnchor < anchors.length && !anchors[this.nextAnchor].isIdle) this.nextAnchor++;
    this.nowNs = anchors.at(this.nextAnchor++)?.atNs ?? this.nowNs;
  }

  sleep(delayNs: number): void {
    this.nowNs += delayNs;
  }

  draw(bytes: number): Uint8Array {
    return this.script.draws.shift()?.subarray(0, bytes) ?? new Uint8Array(bytes);
  }

  unlucky(): number {
    return this.script.fractions.shift() ?? -1;
  }

  pass(): number {
    const stall = this.script.stalls.shift() ?? 0;
    if (stall !== 0) this.recorder.stall(stall);
    return stall;
  }

  passInRuntime(point: number, stackPointer: number, caller: CallingInstance): void {
    this.schedule.repeat(point, stackPointer, caller);
  }

  choose(runnable: number): number {
    // The next goroutine may need a timer that has expired by then.
    this.nowNs = Math.max(this.nowNs, this.schedule.nextAtNs - 1);
    return this.schedule.choose(runnable);
  }

  effect(kind: number, raw: RawEffect): void {
    const [name, isPeeking] = EFFECTS[kind]?.(...raw) ?? [];
    if (name === "send") this.recorder.waits.recordSend(raw[0]);
    if (name === "holdTimers") this.recorder.isMuted = isPeeking === true;
    // The graded instance may have been stopped in a loop that never waits.
    if (this.effects.length === this.script.effects.length) throw new Error("the instrumented copy has more effects");
    this.effects.push(keyOf(kind, raw));
  }

  note(note: Note, bytes: Buffer): void {
    this.recorder.note(note, bytes, this.nowUs);
  }

  write(): void {}

  writeLog(): void {}

  private replayAndDetectCrash(call: (instance: Instance) => unknown): boolean {
    this.nextAnchor = 0;
    this.effects = [];
    this.nowNs = (this.script.firstNs ?? this.nowNs) - 1;
    try {
      call(this.instance);
      return false;
    } catch {
      return true;
    }
  }
}

function appendTo<Item>(log: Item[], item: Item): Item {
  log.push(item);
  return item;
}

function keyOf(kind: number, raw: RawEffect): string {
  return WITH_ADDRESSES.includes(EFFECTS[kind]?.(...raw)[0]) ? `${kind}` : `${kind} ${raw.join(" ")}`;
}
