import type { Program } from "../../engine/realm/program";
import type { Pool } from "../../run/child/pool";

/**
 * A child process that uses more memory than this is stopped between lab parts. The child, the parent and the fresh process that
 * repeats some runs must all fit in Gradescope's 768 MB. Most submissions need about 200 MB, and Lab 5 up to 500 MB.
 */
const WAITING_MAX_MB = 256;

/**
 * Keeps child processes alive for their submission's next lab part. New processes would have to load the kit and warm up V8
 * again, which costs a tenth of a submission's CPU time.
 */
export class WaitingPools {
  private readonly waiting = new Map<Program, Pool>();
  private inUse = 0;
  /** The peak number of pools in use at once. It limits the number of open pools; the longest-idle pool is closed first. */
  private most = 0;

  constructor(private readonly open: (program: Program) => Pool) {}

  /** Gives `work` exclusive use of a pool for the program. If `work` closes the pool, it is discarded. */
  async use<T>(program: Program, work: (pool: Pool) => Promise<T>): Promise<T> {
    const pool = this.waiting.get(program) ?? this.open(program);
    this.waiting.delete(program);
    this.most = Math.max(this.most, ++this.inUse);
    this.endSurplus();
    try {
      return await work(pool);
    } finally {
      this.inUse--;
      this.keep(program, pool);
    }
  }

  close(): void {
    for (const program of [...this.waiting.keys()]) this.end(program);
  }

  private keep(program: Program, pool: Pool): void {
    // Another lab part may have left an idle pool for this program in the meantime. Keep only one.
    this.end(program);
    pool.dismissAbove(WAITING_MAX_MB);
    if (!pool.isClosed) this.waiting.set(program, pool);
  }

  private endSurplus(): void {
    for (const longest of this.waiting.keys()) if (this.waiting.size + this.inUse > this.most) this.end(longest);
  }

  private end(program: Program): void {
    this.waiting.get(program)?.close();
    this.waiting.delete(program);
  }
}
