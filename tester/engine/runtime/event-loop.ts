/**
 * Decides when the timers and immediates of one simulated server or clerk run, in the order of Node's event loop
 * (docs/students/interface.md#time). The simulator, a live cluster and `raftlab/testing` all use it.
 *
 * A correct program may rely on any order that Node guarantees, so the loop has Node's phases. It doesn't copy Node's
 * rounding of the clock to milliseconds, which fires timers early.
 *
 * The loop is on the tester's side, not inside the server's realm, so that each callback is an event that laws can
 * check and crashes can interrupt.
 *
 * Random lateness changes when a timer fires, but never its place in the order. An edit or a fault that fires a timer
 * early keeps the order too, because it runs the server's clock ahead. Another language's runtime may order its own
 * timers, and ask only to be woken.
 */
import { DueQueue, type Due } from "../sim/queue";
import type { Clock, Scheduled } from "../sim/simulator";
import { IMMEDIATE_US } from "./wire";

/**
 * How long an immediate waits if another immediate set it. Without a wait, a program that polls this way would stop the
 * clock.
 */
const IDLE_ROUND_US = 1_000;

/**
 * Timers that expire together. `atUs` is their nominal expiry time, which sets their place in the order. `alarm` is the
 * simulator event that fires when they may actually run, which includes their random lateness.
 */
interface Batch extends Due {
  /** In the order in which they were set, including those that have been cleared. */
  readonly timers: number[];
  uncleared: number;
  alarm: Scheduled;
}

export type LoopClock = Pick<Clock, "nowUs" | "at" | "cancel">;

export class EventLoop {
  /**
   * The timers and immediates that have neither run nor been cleared, by number. A timer maps to its batch, and an
   * immediate to undefined.
   */
  private readonly pending = new Map<number, Batch | undefined>();
  /** The pending batches, by `atUs`. */
  private readonly batches = new Map<number, Batch>();
  private readonly queue = new DueQueue<Batch>();
  private immediates: number[] = [];
  private immediatesAlarm: Scheduled | undefined;
  /**
   * The rest of the current phase, last first. A phase runs either timers or immediates, and nothing joins it once it
   * begins.
   */
  private phase: number[] = [];
  /** Whether the realm's latest event was an immediate. */
  private isAfterImmediate = false;
  /** How far `skip` has moved this loop ahead of the simulator's clock, in total. */
  private skippedUs = 0;

  /** @param wake tells the host to fire whatever {@link next} returns, until it returns undefined */
  constructor(
    private readonly clock: LoopClock,
    private readonly wake: () => void | Promise<void>,
  ) {}

  /**
   * Sets a timer or an immediate. Lateness never changes the order, and as in Node, nor does a fraction of a
   * millisecond.
   */
  set(timer: number, delayUs: number, lateUs = 0): void {
    if (delayUs !== IMMEDIATE_US) return this.enqueue(timer, delayUs - (delayUs % 1_000), delayUs, lateUs);
    this.pending.set(timer, undefined);
    this.immediates.push(timer);
    this.immediatesAlarm ??= this.wakeAfter(this.isAfterImmediate ? IDLE_ROUND_US + lateUs : 0);
  }

  /** Sets a timer that is ordered by its exact time, for a realm that doesn't follow Node. */
  setExact(timer: number, delayUs: number): void {
    this.enqueue(timer, delayUs, delayUs, 0);
  }

  /** Returns false if the timer has already run or been cleared. */
  clear(timer: number): boolean {
    const batch = this.pending.get(timer);
    if (batch !== undefined && --batch.uncleared === 0) {
      this.dequeue(batch);
      // Batches run in order, so the next batch may have expired already and been waiting for this one.
      const first = this.queue.peek();
      if (first !== undefined && hasFired(first.alarm)) this.wakeAfter(0);
    }
    return this.pending.delete(timer);
  }

  clearAll(): void {
    for (const batch of this.batches.values()) this.dequeue(batch);
    this.takeImmediates();
    this.pending.clear();
    this.phase = [];
  }

  /**
   * Call this before each event that doesn't come from {@link next}, such as a message. Waiting immediates follow it at
   * once.
   */
  beforeInput(): void {
    this.isAfterImmediate = false;
    this.immediatesAlarm &&= this.reschedule(this.immediatesAlarm, this.clock.nowUs);
  }

  /** Takes the timer or immediate that runs now, if there is one. */
  next(): number | undefined {
    while (this.phase.length > 0 || this.beginPhase()) {
      const timer = this.phase.pop()!;
      if (this.pending.delete(timer)) return timer;
    }
    return undefined;
  }

  /**
   * Whether something must run before the realm reads new messages: the rest of a phase, or the immediates that follow
   * it.
   */
  get isAmidRound(): boolean {
    const isPending = (timer: number): boolean => this.pending.has(timer);
    return this.phase.some(isPending) || (!this.isAfterImmediate && this.immediates.some(isPending));
  }

  get size(): number {
    return this.pending.size;
  }

  /** The time until something runs, or Infinity if nothing is set. */
  get idleUs(): number {
    if (this.phase.length > 0) return 0;
    return Math.min(this.timeUntil(this.queue.peek()?.alarm), this.timeUntil(this.immediatesAlarm));
  }

  /** Returns the time until a timer expires, or undefined if it isn't a pending timer. */
  leftUs(timer: number): number | undefined {
    const batch = this.pending.get(timer);
    return batch && this.timeUntil(batch.alarm);
  }

  /** Brings everything forward, as if `us` had passed. */
  skip(us: number): void {
    this.skippedUs += us;
    for (const batch of this.batches.values()) batch.alarm = this.reschedule(batch.alarm, batch.alarm.atUs - us);
    this.immediatesAlarm &&= this.reschedule(this.immediatesAlarm, this.immediatesAlarm.atUs - us);
  }

  /**
   * Adds a timer to the batch for its expiry time. `orderUs` is the delay that decides its place in the order.
   * `delayUs` is the exact delay, before which it must not fire, and `lateUs` is added to that if the batch is new.
   */
  private enqueue(timer: number, orderUs: number, delayUs: number, lateUs: number): void {
    const { nowUs } = this.clock;
    const atUs = nowUs + this.skippedUs + orderUs;
    let batch = this.batches.get(atUs);
    if (batch === undefined) {
      const alarm = this.wakeAfter(delayUs + lateUs);
      batch = { atUs, order: 0, place: undefined, timers: [timer], uncleared: 1, alarm };
      this.batches.set(atUs, batch);
      this.queue.push(batch);
    } else {
      batch.timers.push(timer);
      batch.uncleared++;
      if (batch.alarm.atUs < nowUs + delayUs) batch.alarm = this.reschedule(batch.alarm, nowUs + delayUs);
    }
    this.pending.set(timer, batch);
  }

  private dequeue(batch: Batch): void {
    this.clock.cancel(batch.alarm);
    this.batches.delete(batch.atUs);
    this.queue.remove(batch);
  }

  /**
   * Fills `phase` with the callbacks that run next, and returns false if nothing is due. As in Node, pending immediates
   * run first after a timer or a message. After immediates, the expired timers run. Immediates follow other immediates
   * only if no timer has expired and their own alarm has fired.
   */
  private beginPhase(): boolean {
    const alarm = this.immediatesAlarm;
    if (alarm === undefined || this.isAfterImmediate) this.takeExpired();
    if (this.phase.length > 0) this.isAfterImmediate = false;
    else if (alarm !== undefined && (!this.isAfterImmediate || hasFired(alarm))) {
      this.takeImmediates();
      this.isAfterImmediate = true;
    }
    return this.phase.reverse().length > 0;
  }

  private takeExpired(): void {
    for (let batch = this.queue.peek(); batch !== undefined && hasFired(batch.alarm); batch = this.queue.peek()) {
      this.dequeue(batch);
      for (const timer of batch.timers) this.phase.push(timer);
    }
  }

  private takeImmediates(): void {
    if (this.immediatesAlarm !== undefined) this.clock.cancel(this.immediatesAlarm);
    this.immediatesAlarm = undefined;
    this.phase = this.immediates;
    this.immediates = [];
  }

  private wakeAfter(delayUs: number): Scheduled {
    return this.clock.at(this.clock.nowUs + delayUs, this.wake);
  }

  private reschedule(alarm: Scheduled, atUs: number): Scheduled {
    if (hasFired(alarm)) return alarm;
    this.clock.cancel(alarm);
    return this.wakeAfter(Math.max(0, atUs - this.clock.nowUs));
  }

  private timeUntil(alarm: Scheduled | undefined): number {
    return alarm === undefined ? Infinity : Math.max(0, alarm.atUs - this.clock.nowUs);
  }
}

/** The simulator clears an event's `action` when it runs or cancels the event. */
function hasFired(alarm: Scheduled): boolean {
  return alarm.action === undefined;
}
