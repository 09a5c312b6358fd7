/** Runs in a process that has done nothing before. */
import type { Program } from "../engine/realm/program";
import type { RunRequest } from "./child/child-messages";
import type { RunOutcome } from "./outcome";
import { withPool } from "./child/with-pool";
import type { Confinement } from "./sandbox/sandbox";

/** Does these runs, in their order, where none was done before. */
export type FreshRuns = (requests: readonly RunRequest[]) => Promise<RunOutcome[]>;

/** Runs of this program, in children that are kept like all others. */
export function freshRuns(program: Program, confinement: Confinement, signal: AbortSignal): FreshRuns {
  return async (requests) => {
    const options = { jobs: 1, signal, confinement };
    const replies = await withPool(program, options, (run) => Promise.all(requests.map((request) => run(request))));
    return replies.map(({ outcome }) => outcome);
  };
}
