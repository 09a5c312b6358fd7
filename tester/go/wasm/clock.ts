/**
 * The virtual clock of one Go server. Go manages its own timers, so the tester only needs to wake the server when the
 * first one is due.
 */
import { TIMER_MAX_MS, type WireField } from "../../engine/runtime/wire";

const NS_PER_US = 1_000;
const TIMER_MIN_NS = 1_000_000;

/**
 * The tolerance for `dueNs`, which comes out slightly too late because Go reads the clock once more before it sleeps.
 */
const DUE_MARGIN_NS = 100;

export class GoClock {
  /** The time since the start of the run. It starts at 1, because Go treats 0 as a broken clock. */
  private nowNs = 1;
  /** How far this clock is ahead of the run's clock, for example after the tester has fired a timer early. */
  private aheadNs = 0;
  /** The time at which Go's earliest timer is due. */
  private dueNs = Infinity;
  /**
   * The due time of each host timer, by number. Timers are never canceled: an obsolete timer simply does nothing when
   * it fires.
   */
  private readonly armed = new Map<number, number>();
  private lastTimer = 0;
  /** The latest time that `read` may return while `holdTimers` is in effect. */
  private latestNs = Infinity;

  /** Returns the time. Each read advances the clock by a nanosecond, so that no two reads are equal. */
  read(): number {
    return Math.min(this.nowNs++, this.latestNs);
  }

  /**
   * Keeps Go's timers from expiring, so that no goroutine wakes while inside/realm/peek.go has released the program's
   * locks.
   */
  holdTimers(isHeld: boolean): void {
    this.latestNs = isHeld ? this.dueNs - DUE_MARGIN_NS : Infinity;
  }

  /** Advances the clock to an event's time, and returns the elapsed nanoseconds. */
  advanceTo(nowUs: number): number {
    const passedNs = Math.max(0, nowUs * NS_PER_US + this.aheadNs - this.nowNs);
    this.nowNs += passedNs;
    return passedNs;
  }

  /** Moves this clock ahead of the run's clock. */
  skip(delayNs: number): void {
    this.nowNs += delayNs;
    this.aheadNs += delayNs;
  }

  /** Records that a host timer has fired, and returns whether one of Go's timers is due. */
  recordFiring(timer: number): boolean {
    const earlyNs = (this.armed.get(timer) ?? 0) - this.nowNs;
    this.armed.delete(timer);
    // The tester may fire a timer early on purpose. The clock then jumps to the due time, and stays that far ahead of
    // the run's.
    if (earlyNs >= TIMER_MIN_NS) this.skip(earlyNs);
    else this.nowNs += Math.max(0, earlyNs);
    return this.dueNs <= this.nowNs;
  }

  /** Records the time until Go's earliest timer. */
  idle(delayNs: number): void {
    this.dueNs = this.nowNs + delayNs;
  }

  /**
   * Returns an `arm` effect that wakes the server for its next timer, or within `withinNs`. Returns undefined if none
   * is needed.
   */
  arm(withinNs: number): WireField[] | undefined {
    const delayNs = Math.max(TIMER_MIN_NS, Math.min(this.dueNs - this.nowNs, withinNs));
    if (delayNs > TIMER_MAX_MS * TIMER_MIN_NS) return undefined;
    // A host timer that fires no later than that is enough.
    for (const dueNs of this.armed.values()) if (dueNs <= this.nowNs + delayNs) return undefined;
    this.armed.set(++this.lastTimer, this.nowNs + delayNs);
    return ["arm", this.lastTimer, Math.ceil(delayNs / NS_PER_US)];
  }
}
