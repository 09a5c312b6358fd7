/** A time within which runs are made; when it is over, what is under way is given up. */
import { GivenUp } from "../base/fault";
import type { RunReply, RunRequest } from "../run/child/child-messages";
import type { Pool } from "../run/child/pool";

export class Deadline {
  private readonly beganAtMs = performance.now();
  private readonly passed: Promise<never>;
  private readonly timer: NodeJS.Timeout;

  /** @param pools those that it closes */
  constructor(
    private readonly withinMs: number,
    ...pools: readonly Pool[]
  ) {
    let pass!: (error: GivenUp) => void;
    this.passed = new Promise((_, reject) => (pass = reject));
    this.passed.catch(() => undefined);
    this.timer = setTimeout(() => {
      pass(new GivenUp());
      for (const pool of pools) pool.close();
    }, withinMs);
  }

  /** Whether that share of the time is over. */
  isPast(share = 1): boolean {
    return performance.now() - this.beganAtMs >= this.withinMs * share;
  }

  /** Makes a run in a pool, and waits no longer than there is time: its turn may not have come by then. */
  run(pool: Pool, request: RunRequest): Promise<RunReply> {
    return Promise.race([pool.run(request), this.passed]);
  }

  end(): void {
    clearTimeout(this.timer);
  }
}
