/** Real time, counted as a run counts it: in microseconds from its beginning. */
import type { RunClock, Scheduled } from "../../engine/sim/simulator";

/** The machine's own steady clock, µs. All processes of a machine read the same one. */
export function steadyUs(): number {
  return Number(process.hrtime.bigint() / 1_000n);
}

/**
 * A clock on the wall. It never goes back, and it is always later than every message that has come in: so the order of
 * instants agrees with what caused what (Lamport 1978).
 */
export class WallClock implements RunClock {
  private leastUs = 0;
  private scheduled = 0;
  private readonly timers = new Map<Scheduled, NodeJS.Timeout>();
  private isStopped = false;
  private readonly stopped: Promise<void>;
  private hasStopped!: () => void;

  /** @param originUs what {@link steadyUs} was at the beginning of the run */
  constructor(private readonly originUs: number) {
    this.stopped = new Promise((resolve) => (this.hasStopped = resolve));
  }

  get nowUs(): number {
    return (this.leastUs = Math.max(this.leastUs, steadyUs() - this.originUs));
  }

  /** A message has come that was sent at this instant. */
  see(atUs: number): void {
    this.leastUs = Math.max(this.leastUs, atUs + 1);
  }

  /** Does something at an instant, or as soon as possible if that is over. Never early, as Node's own timers can be. */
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

  /** Resolves at {@link stop}: time passes by itself. */
  run(): Promise<void> {
    return this.stopped;
  }

  /** Nothing that was scheduled happens any more. */
  stop(): void {
    this.isStopped = true;
    for (const timer of this.timers.values()) clearTimeout(timer);
    this.timers.clear();
    this.hasStopped();
  }

  private wait(scheduled: Scheduled): void {
    if (this.isStopped) return;
    const leftUs = scheduled.atUs - this.nowUs;
    if (leftUs > 0)
      this.timers.set(
        scheduled,
        setTimeout(() => this.wait(scheduled), Math.ceil(leftUs / 1_000)),
      );
    else queueMicrotask(() => this.happen(scheduled));
  }

  private happen(scheduled: Scheduled): void {
    const { action } = scheduled;
    scheduled.action = undefined;
    this.timers.delete(scheduled);
    void action?.();
  }
}
