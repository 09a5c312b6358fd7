/** Connects a lab's suite to the reporter. Jest runs the two in separate VM contexts, but they share Node's built-in modules. */
import { channel } from "node:diagnostics_channel";
import type { SuiteOutput } from "../suite-output";

/** A message from a suite to the reporter: first the submission's folder, then calls that print results. */
export type SuiteMessage = { impl: string } | ((report: SuiteOutput) => void);

export const messages = channel("raftlab:suite");
/** The channel on which the reporter asks the suites to abort. */
export const abortRequests = channel("raftlab:give-up");

/** The prefix of errors that the reporter has already printed. */
export const REPORTED_PREFIX = "not passed:";
/** The global key that a suite sets to `true` to skip its remaining tests (see environment.ts). */
export const SKIP_REST = "raftlab.skipRest";
/** The global key under which environment.ts stores `--testNamePattern`, the jest option that editors use to run one test. */
export const NAME_PATTERN = "raftlab.namePattern";
