import { outsideMicrotasks } from "../../base/platform/end-of-event";
import { DueQueue, isBefore, type Due } from "./queue";

/** A scheduled callback. It returns a promise if other code must run before the next event. */
type ScheduledAction = () => void | Promise<void>;

/** The number of events after which the simulator yields, so that the process can handle signals and I/O. */
const EVENTS_IN_A_ROW = 256;

/** Most actions this far ahead are deadlines. They wait in a heap of their own, which keeps the other one small. */
const FAR_US = 150_000;

/**
 * A handle to a scheduled action. This is a class because, with object literals, V8 would box every `atUs` as soon as
 * one value exceeded the small-integer range.
 */
export class Scheduled implements Due {
  place?: number | undefined;

  /** @param action becomes undefined once it has run or been canceled */
  constructor(
    readonly atUs: number,
    readonly order: number,
    public action: ScheduledAction | undefined,
  ) {}
}

/** The clock used by RPCs and messages. Both the simulator and the real-time clock implement it. */
export type Clock = Pick<Simulator, "nowUs" | "at" | "after" | "cancel">;

export type RunClock = Clock & Pick<Simulator, "run" | "stop">;

/**
 * A discrete-event simulator in virtual time. The clock jumps from one scheduled action to the next, and each action
 * finishes before the next one starts. Times are whole microseconds since the start of the run.
 */
export class Simulator {
  nowUs = 0;
  private scheduled = 0;
  private stopped = false;
  private readonly near = new DueQueue<Scheduled>();
  private readonly far = new DueQueue<Scheduled>();

  /**
   * Schedules `action` at `atUs`, which must not be in the past. Ties run in the order in which they were scheduled.
   */
  at(atUs: number, action: ScheduledAction): Scheduled {
    if (!Number.isSafeInteger(atUs) || atUs < this.nowUs) {
      throw new Error(`an event can't be scheduled at ${atUs} µs: the current time is ${this.nowUs} µs`);
    }
    const scheduled = new Scheduled(atUs, this.scheduled++, action);
    (atUs - this.nowUs < FAR_US ? this.near : this.far).push(scheduled);
    return scheduled;
  }

  after(delayUs: number, action: ScheduledAction): Scheduled {
    return this.at(this.nowUs + delayUs, action);
  }

  /** Does nothing if the action has already run. */
  cancel(scheduled: Scheduled): void {
    scheduled.action = undefined;
    this.near.remove(scheduled);
    this.far.remove(scheduled);
  }

  /** Makes {@link run} return before the next event. */
  stop(): void {
    this.stopped = true;
  }

  /** Runs events in order until {@link stop} is called or nothing is left to do. */
  async run(): Promise<void> {
    while (!this.stopped && this.near.size + this.far.size > 0) await outsideMicrotasks(() => this.runBatch());
  }

  /** Runs a batch of events synchronously. Stops early if an action returns a promise. */
  private runBatch(): void | Promise<void> {
    for (let count = 0; count < EVENTS_IN_A_ROW && !this.stopped; count++) {
      const next = (isBefore(this.far.peek(), this.near.peek()) ? this.far : this.near).pop();
      if (next === undefined) return;
      const action = next.action!;
      next.action = undefined;
      this.nowUs = next.atUs;
      const pending = action();
      if (pending !== undefined) return pending;
    }
  }
}
