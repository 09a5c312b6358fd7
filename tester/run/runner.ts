/** What a suite needs from whoever does its runs: child processes in child/pool.ts, and workers in the playground. */
import type { RunReply, RunRequest } from "./child/child-messages";

/** Does the runs of one program, a limited number at a time. */
export interface Runner {
  /**
   * Does one run as soon as its turn comes, and calls `begins` then.
   * @throws GivenUp if the runner was closed meanwhile
   * @throws KitFault if there can be no verdict
   */
  run(request: RunRequest, begins?: () => void): Promise<RunReply>;
  /** Returns another runner for the same program. It takes turns with this one, and can be closed by itself. */
  beside(): Runner;
  /** Gives up all runs that are under way, and takes no more. */
  close(): void;
}
