/** Suspends a scenario until a delay has passed or a condition holds. */
import { endOfEvent } from "../../base/platform/end-of-event";
import type { Clock } from "../sim/simulator";

interface Waiter {
  condition: () => boolean;
  resolve: (met: boolean) => void;
  note: ((met: boolean) => void) | undefined;
}

/** Lets a scenario sleep, or wait for a condition that is checked after every event. */
export class Waiting {
  /** This list is replaced rather than modified, so it is safe to iterate over without a copy. */
  private waiters: readonly Waiter[] = [];
  /** Whether the scenario needs to run before the next event. */
  private woken = false;
  /** The total time that the scenario has slept, as opposed to waiting for the servers. */
  sleptUs = 0;

  /**
   * The number of the current scenario. `abandon` increments it, and the waits of an abandoned scenario never resolve.
   */
  generation = 0;

  constructor(private readonly sim: Clock) {}

  abandon(): void {
    this.generation++;
    this.waiters = [];
  }

  /**
   * Resolves to true as soon as `condition` holds, now or after an event, or to false after `withinUs`.
   *
   * @param onResult is called with the result. Unlike `then`, it adds no microtask, which could reorder a scenario's
   *   concurrent tasks.
   */
  until(condition: () => boolean, withinUs: number, onResult?: (met: boolean) => void): Promise<boolean> {
    if (condition()) {
      onResult?.(true);
      return Promise.resolve(true);
    }
    return new Promise((resolve) => {
      const waiter = { condition, resolve, note: onResult };
      this.waiters = [...this.waiters, waiter];
      this.sim.after(withinUs, () => {
        this.finishWait(waiter, false);
        return this.wake();
      });
    });
  }

  sleep(delayUs: number): Promise<void> {
    this.sleptUs += delayUs;
    const { generation } = this;
    return new Promise((resolve) => {
      this.sim.after(delayUs, () => {
        if (generation !== this.generation) return;
        this.woken = true;
        resolve();
        return this.wake();
      });
    });
  }

  /** Resolves a promise that the scenario awaits. The scenario continues when the current event ends. */
  resume(resolve: () => void): void {
    this.woken = true;
    resolve();
  }

  /** Checks the conditions after an event. If one holds, the scenario continues before the next event. */
  checkConditions(): void | Promise<void> {
    for (const waiter of this.waiters) if (waiter.condition()) this.finishWait(waiter, true);
    return this.wake();
  }

  /** Lets the scenario run, if one of its waits has ended. */
  private wake(): void | Promise<void> {
    if (!this.woken) return;
    this.woken = false;
    return endOfEvent();
  }

  private finishWait(waiter: Waiter, met: boolean): void {
    if (!this.waiters.includes(waiter)) return;
    this.waiters = this.waiters.filter((other) => other !== waiter);
    this.woken = true;
    waiter.note?.(met);
    waiter.resolve(met);
  }
}
