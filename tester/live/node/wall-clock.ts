/**
 * The clock of a live cluster, in place of the simulator's virtual one: real time, in microseconds since the start of a
 * run.
 */
import type { RunClock, Scheduled } from "../../engine/sim/simulator";

/** Returns the machine's monotonic clock in µs. All processes on a machine share it. */
export function steadyUs(): number {
  return Number(process.hrtime.bigint() / 1_000n);
}

/**
 * A wall clock that never goes backward, and is always ahead of the timestamp of every message received. Timestamps are
 * therefore consistent with causality (Lamport 1978).
 */
export class WallClock implements RunClock {
  private leastUs = 0;
  private scheduled = 0;
  private readonly timers = new Map<Scheduled, NodeJS.Timeout>();
  private isStopped = false;
  private readonly stopped = Promise.withResolvers<void>();

  /** @param originUs the value of {@link steadyUs} at the start of the run */
  constructor(private readonly originUs: number) {}

  get nowUs(): number {
    this.leastUs = Math.max(this.leastUs, steadyUs() - this.originUs);
    return this.leastUs;
  }

  /** Advances the clock past the send time of a received message. */
  see(atUs: number): void {
    this.leastUs = Math.max(this.leastUs, atUs + 1);
  }

  /**
   * Runs an action at `atUs`, or as soon as possible if that time has passed. Unlike Node's timers, it never fires
   * early.
   */
  at(atUs: number, action: () => void): Scheduled {
    const scheduled: Scheduled = { atUs, order: this.scheduled++, action };
    this.wait(scheduled);
    return scheduled;
  }

  after(delayUs: number, action: () => void): Scheduled {
    return this.at(this.nowUs + delayUs, action);
  }

  cancel(scheduled: Scheduled): void {
    scheduled.action = undefined;
    clearTimeout(this.timers.get(scheduled));
    this.timers.delete(scheduled);
  }

  /** Resolves when {@link stop} is called. Real time advances on its own, so there is nothing else to do. */
  run(): Promise<void> {
    return this.stopped.promise;
  }

  stop(): void {
    this.isStopped = true;
    for (const timer of this.timers.values()) clearTimeout(timer);
    this.timers.clear();
    this.stopped.resolve();
  }

  private wait(scheduled: Scheduled): void {
    if (this.isStopped) return;
    const leftUs = scheduled.atUs - this.nowUs;
    if (leftUs > 0)
      this.timers.set(
        scheduled,
        setTimeout(() => this.wait(scheduled), Math.ceil(leftUs / 1_000)),
      );
    else queueMicrotask(() => this.fire(scheduled));
  }

  private fire(scheduled: Scheduled): void {
    const { action } = scheduled;
    this.cancel(scheduled);
    void action?.();
  }
}
