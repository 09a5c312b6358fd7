import type { Program } from "../../engine/realm/program";
import { Pool } from "../../run/child/pool";
import { SpareChildren } from "../../run/child/spare-children";
import type { Confinement } from "../../run/sandbox/sandbox";

/**
 * A child process that uses more memory than this is stopped between lab parts, to make room for the fresh process that
 * repeats some runs. Most submissions need about 200 MB, one in WebAssembly 350 MB, and Lab 5 up to 500 MB. On
 * Gradescope, the lower memory limit already ends a child at 256 MB (`retireMb`).
 */
const WAITING_MAX_MB = 384;

/**
 * Keeps child processes alive for their submission's next lab part, also if that part needs another of its programs.
 * New processes would have to load the kit and warm up V8 again, which costs a tenth of a submission's CPU time.
 */
export class WaitingChildren {
  /** The idle children, by the hash of their submission's files. */
  private readonly waiting = new Map<string, SpareChildren>();
  private inUse = 0;
  /**
   * The peak number of pools in use at once. It limits how many submissions keep children; the longest-idle lose them
   * first.
   */
  private most = 0;

  /** @param jobs the number of children in each pool */
  constructor(
    private readonly jobs: number,
    private readonly confinement: Confinement,
  ) {}

  /** Gives `work` a pool for one of a submission's programs. Its children have run the code of no other submission. */
  async use<T>(submissionHash: string, program: Program, work: (pool: Pool) => Promise<T>): Promise<T> {
    const children = this.waiting.get(submissionHash) ?? new SpareChildren(this.confinement);
    this.waiting.delete(submissionHash);
    this.most = Math.max(this.most, ++this.inUse);
    this.endSurplus();
    try {
      return await work(new Pool(program, this.jobs, this.confinement, undefined, children));
    } finally {
      this.inUse--;
      this.keep(submissionHash, children);
    }
  }

  close(): void {
    for (const submissionHash of [...this.waiting.keys()]) this.end(submissionHash);
  }

  private keep(submissionHash: string, children: SpareChildren): void {
    // Another lab part may have left idle children for this submission in the meantime. Keep only one set.
    this.end(submissionHash);
    children.dismissAbove(WAITING_MAX_MB);
    this.waiting.set(submissionHash, children);
  }

  private endSurplus(): void {
    for (const longest of this.waiting.keys()) if (this.waiting.size + this.inUse > this.most) this.end(longest);
  }

  private end(submissionHash: string): void {
    this.waiting.get(submissionHash)?.close();
    this.waiting.delete(submissionHash);
  }
}
