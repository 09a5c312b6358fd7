/** The interface through which a suite executes runs: child processes in child/pool.ts, or workers in the playground. */
import type { RunReply, RunRequest } from "./child/child-messages";

/** Executes the runs of one program, with limited concurrency. */
export interface Runner {
  /**
   * Queues a run, and calls `begins` when it starts.
   * @throws GivenUp if the runner is closed before the run finishes
   * @throws KitFault if no verdict is possible
   */
  run(request: RunRequest, begins?: () => void): Promise<RunReply>;
  /** Returns another runner for the same program. It shares this one's concurrency limit, but closes independently. */
  beside(): Runner;
  /** Cancels all runs in progress, and rejects new ones. */
  close(): void;
}
