import type { Program } from "../../engine/realm/program";
import type { Pool } from "../../run/child/pool";

/**
 * A child that holds more memory than this doesn't wait, MB. After each lab part a fresh child repeats some runs, and both must
 * fit in Gradescope's 768 MB beside the parent. A child for TypeScript holds about 200, and one for Lab 5 in Go up to 500.
 */
const WAITING_MAX_MB = 256;

/**
 * Children that wait for the next lab part of their submission. New ones would have to load the kit again, and V8 to learn
 * again which functions matter: together a tenth of the CPU time of a submission.
 */
export class WaitingPools {
  private readonly waiting = new Map<Program, Pool>();
  private inUse = 0;
  /** In use at the same time so far. No more than these are open: whoever waits longest belongs to a submission that is done. */
  private most = 0;

  /** @param open starts a pool for a program that has none */
  constructor(private readonly open: (program: Program) => Pool) {}

  /** Lends `work` a pool of the program that nobody else uses. One that `work` has closed is gone. */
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

  /** Ends all that wait. */
  close(): void {
    for (const program of [...this.waiting.keys()]) this.end(program);
  }

  private keep(program: Program, pool: Pool): void {
    // Another lab part of the same program may have ended meanwhile.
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
