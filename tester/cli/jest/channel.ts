/** The global keys through which a lab's suite and its jest environment communicate. */

/** The global key that a suite sets to `true` to skip its remaining tests (see environment.ts). */
export const SKIP_REST = "raftlab.skipRest";
/** The global key under which environment.ts stores what the user or an editor has asked jest to run. */
export const SELECTION = "raftlab.selection";

export interface Selection {
  /** The option `--testNamePattern`. */
  namePattern: string | undefined;
  /** Whether the call names no file and no test. */
  isBare: boolean;
}
