/** The global keys through which a lab's suite and its jest environment communicate. */

/** The global key that a suite sets to `true` to skip its remaining tests (see environment.ts). */
export const SKIP_REST = "raftlab.skipRest";
/**
 * The global key under which environment.ts stores `--testNamePattern`, the jest option that editors use to run one
 * test.
 */
export const NAME_PATTERN = "raftlab.namePattern";
