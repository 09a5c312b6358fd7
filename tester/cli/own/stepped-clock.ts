/** The clock of the single server in a student's unit test (see one-server.ts). */
import { DueQueue } from "../../engine/sim/queue";
import { Scheduled } from "../../engine/sim/simulator";

/** Virtual time that advances only when a test says so. */
export class SteppedClock {
  nowUs = 0;
  private scheduled = 0;
  private queue = new DueQueue<Scheduled>();

  get size(): number {
    return this.queue.size;
  }

  at(atUs: number, action: () => void | Promise<void>): Scheduled {
    const scheduled = new Scheduled(atUs, this.scheduled++, action);
    this.queue.push(scheduled);
    return scheduled;
  }

  cancel(scheduled: Scheduled): void {
    scheduled.action = undefined;
    this.queue.remove(scheduled);
  }

  cancelAll(): void {
    this.queue = new DueQueue();
  }

  /** Runs the actions that are due by `endUs`, unless `isOver` returns true first. */
  async runUntil(endUs: number, isOver: () => boolean): Promise<void> {
    while (!isOver()) {
      const next = this.queue.peek();
      if (next === undefined || next.atUs > endUs) {
        this.nowUs = endUs;
        return;
      }
      const action = next.action!;
      this.cancel(next);
      this.nowUs = next.atUs;
      await action();
    }
  }
}
