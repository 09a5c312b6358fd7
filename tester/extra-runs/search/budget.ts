/** A search's budget. It counts the cost of the runs, the elapsed time, or both. */
import type { RunReply } from "../../run/child/child-messages";

export class SearchBudget {
  private paid: number | undefined;
  private readonly began: number;

  /** The limit, the costs and the clock must use the same unit, such as events or ms. */
  constructor(
    private readonly limit: number,
    private readonly meter: { costOf?(reply: RunReply): number; clock?(): number },
  ) {
    this.began = meter.clock?.() ?? 0;
  }

  static ofWallTime(limitMs: number): SearchBudget {
    return new SearchBudget(limitMs, { clock: () => performance.now() });
  }

  /**
   * Returns a budget for the runs' CPU time.
   *
   * @param clock adds this process's own CPU time
   */
  static ofCpuTime(limitMs: number, clock = (): number => 0): SearchBudget {
    return new SearchBudget(limitMs, { costOf: ({ outcome }) => outcome.cpuMs, clock });
  }

  pay(reply: RunReply): void {
    this.paid = (this.paid ?? 0) + (this.meter.costOf?.(reply) ?? 0);
  }

  get spent(): number {
    return (this.paid ?? 0) + (this.meter.clock?.() ?? 0) - this.began;
  }

  /** Always false before the first run, so that even the smallest budget produces a result. */
  get isSpent(): boolean {
    return this.paid !== undefined && this.spent >= this.limit;
  }
}
