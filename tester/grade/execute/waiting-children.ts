/**
 * A cache of idle child processes, by submission, so that a submission's lab parts can run in the same warmed-up
 * processes.
 */
import type { Program } from "../../engine/runtime/program";
import { Pool } from "../../run/child/pool";
import { SpareChildren } from "../../run/child/spare-children";
import { hasSpareMemory } from "../../run/limits";
import type { Confinement } from "../../run/sandbox/sandbox";

/** One submission's idle children. */
interface Children {
  /** Those that run the tests. */
  runners: SpareChildren;
  /** The one that only repeats a few runs of each lab part (repetition.ts). */
  repeater: SpareChildren;
}

/**
 * Keeps child processes alive for their submission's next lab part, also if that part needs another of its programs.
 * New processes would have to load the kit and warm up V8 again, which costs a tenth of a submission's CPU time.
 */
export class WaitingChildren {
  /** The idle children, by the hash of their submission's files. */
  private readonly waiting = new Map<string, Children>();
  private inUse = 0;
  /**
   * The peak number of pools in use at once. It limits how many submissions keep children; the longest-idle lose them
   * first.
   */
  private peakInUse = 0;

  /** @param jobs the number of children in each pool */
  constructor(
    private readonly jobs: number,
    private readonly confinement: Confinement,
  ) {}

  /**
   * Gives `work` a pool for one of a submission's programs, and the submission's repeater. Their children have run the
   * code of no other submission.
   */
  async use<T>(
    submissionHash: string,
    program: Program,
    work: (pool: Pool, repeater: SpareChildren) => Promise<T>,
  ): Promise<T> {
    const children = this.waiting.get(submissionHash) ?? {
      runners: new SpareChildren(this.confinement),
      repeater: new SpareChildren(this.confinement),
    };
    this.waiting.delete(submissionHash);
    this.peakInUse = Math.max(this.peakInUse, ++this.inUse);
    this.closeSurplus();
    try {
      return await work(new Pool(program, this.jobs, this.confinement, undefined, children.runners), children.repeater);
    } finally {
      this.inUse--;
      this.storeIdle(submissionHash, children);
    }
  }

  close(): void {
    for (const submissionHash of [...this.waiting.keys()]) this.closeChildrenOf(submissionHash);
  }

  private storeIdle(submissionHash: string, children: Children): void {
    // Another lab part may have left idle children for this submission in the meantime. Keep only one set.
    this.closeChildrenOf(submissionHash);
    if (!hasSpareMemory(this.confinement.limits)) children.repeater.dismiss();
    this.waiting.set(submissionHash, children);
  }

  private closeSurplus(): void {
    for (const longestIdle of this.waiting.keys())
      if (this.waiting.size + this.inUse > this.peakInUse) this.closeChildrenOf(longestIdle);
  }

  private closeChildrenOf(submissionHash: string): void {
    const children = this.waiting.get(submissionHash);
    children?.runners.close();
    children?.repeater.close();
    this.waiting.delete(submissionHash);
  }
}
