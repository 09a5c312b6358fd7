import type { RunReply, RunRequest } from "./child/child-messages";

/**
 * Executes the runs of one program, with limited concurrency: in child processes (child/pool.ts) or in a browser's
 * workers.
 */
export interface Runner {
  /**
   * Queues a run, and calls `onStart` when it starts.
   *
   * @throws GivenUp if the runner is closed before the run finishes
   * @throws KitError if no verdict is possible
   */
  run(request: RunRequest, onStart?: () => void): Promise<RunReply>;
  /** Returns another runner for the same program. It shares this one's concurrency limit, but closes independently. */
  beside(): Runner;
  /** Cancels all runs in progress, and rejects new ones. */
  close(): void;
}
