/** Executes runs in a fresh process. */
import type { Program } from "../engine/realm/program";
import type { RunRequest } from "./child/child-messages";
import type { RunOutcome } from "./outcome";
import { withPool } from "./child/with-pool";
import type { Confinement } from "./sandbox/sandbox";

/** Executes the runs in order, in fresh realms and in a process that has executed none before. */
export type FreshRuns = (requests: readonly RunRequest[]) => Promise<RunOutcome[]>;

/** Returns a `FreshRuns` for this program, whose child processes have the usual confinement. */
export function freshRuns(program: Program, confinement: Confinement, signal: AbortSignal): FreshRuns {
  return async (requests) => {
    const options = { jobs: 1, signal, confinement, isFresh: true };
    const replies = await withPool(program, options, (run) => Promise.all(requests.map((request) => run(request))));
    return replies.map(({ outcome }) => outcome);
  };
}
