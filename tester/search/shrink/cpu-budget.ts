import { cpuMs } from "../../base/platform/cpu-clock";
import type { RunReply } from "../../run/child/child-messages";

/** CPU time for a search: that of its runs in their children, and all that this process spends meanwhile. */
export class CpuBudget {
  private runsMs = 0;
  private readonly before = cpuMs();

  constructor(private readonly limitMs: number) {}

  /** A run has been made. */
  spend({ outcome }: RunReply): void {
    this.runsMs += outcome.cpuMs;
  }

  /** CPU time so far, ms. */
  get spentMs(): number {
    return this.runsMs + cpuMs() - this.before;
  }

  get isSpent(): boolean {
    return this.spentMs >= this.limitMs;
  }
}
