/** Executes runs in a new child process, so that nothing left over from the tests' runs can affect them. */
import type { Program } from "../engine/runtime/program";
import type { RunRequest } from "./child/child-messages";
import type { RunOutcome } from "./outcome";
import type { SpareChildren } from "./child/spare-children";
import { withPool } from "./child/with-pool";
import type { Confinement } from "./sandbox/sandbox";

/** Executes the runs in order, in fresh realms and in one process. */
export type FreshRuns = (requests: readonly RunRequest[]) => Promise<RunOutcome[]>;

/**
 * Returns a `FreshRuns` for this program, whose child processes have the usual confinement.
 *
 * @param repeater provides the process for the first call, and keeps it. Each further call gets a new process.
 */
export function createFreshRuns(
  program: Program,
  confinement: Confinement,
  signal: AbortSignal,
  repeater?: SpareChildren,
): FreshRuns {
  let calls = 0;
  return async (requests) => {
    const options = {
      jobs: 1,
      signal,
      confinement,
      needsFreshRealms: true,
      spare: calls++ === 0 ? repeater : undefined,
    };
    const replies = await withPool(program, options, (run) => Promise.all(requests.map((request) => run(request))));
    return replies.map(({ outcome }) => outcome);
  };
}
