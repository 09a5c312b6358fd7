/** A suite whose runs are done in child processes. It is apart from suite.ts, which also runs in a browser. */
import { Pool } from "./child/pool";
import type { SuiteResult } from "./result";
import { runSuiteWith, type SuiteListener, type SuiteOptions } from "./suite";

/**
 * Runs scenarios on seeds, and tells the listener as results come.
 *
 * Never rejects: an error of the kit's own is in the result's `fault`.
 */
export function runSuite(options: SuiteOptions, listener: SuiteListener = {}): Promise<SuiteResult> {
  return runSuiteWith(
    { ...options, newRunner: (program, confinement) => new Pool(program, options.jobs, confinement) },
    listener,
  );
}
