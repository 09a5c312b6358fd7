/** A time within which runs are made; when it is over, what is under way is given up. */
import { GivenUp } from "../base/fault";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import type { Runner } from "../run/runner";

export class Deadline {
  private readonly beganAtMs = performance.now();
  private readonly passed: Promise<never>;
  private readonly timer: NodeJS.Timeout;

  /** @param runners those that it closes */
  constructor(
    private readonly withinMs: number,
    ...runners: readonly Runner[]
  ) {
    let pass!: (error: GivenUp) => void;
    this.passed = new Promise((_, reject) => (pass = reject));
    this.passed.catch(() => undefined);
    this.timer = setTimeout(() => {
      pass(new GivenUp());
      for (const runner of runners) runner.close();
    }, withinMs);
  }

  /** Whether that share of the time is over. */
  isPast(share = 1): boolean {
    return performance.now() - this.beganAtMs >= this.withinMs * share;
  }

  /** Makes a run in a runner, and waits no longer than there is time: its turn may not have come by then. */
  run(runner: Runner, request: RunRequest): Promise<RunReply> {
    return Promise.race([runner.run(request), this.passed]);
  }

  end(): void {
    clearTimeout(this.timer);
  }
}
