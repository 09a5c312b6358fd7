/** Tunes V8 for a process that runs much code only briefly, such as the TypeScript compiler or a suite of tests. */
import { setFlagsFromString } from "node:v8";

/** V8's options change between versions, so these are only for the versions of Node on which they are tested. */
const OPTIONS_BY_NODE: Readonly<Record<number, string[] | undefined>> = {
  26: ["--invocation-count-for-maglev=2000", "--invocation-count-for-turbofan=40000"],
};

/** Without these, V8 spends up to a third of such a process's CPU time on optimizing. */
export const LATE_OPTIMIZATION = OPTIONS_BY_NODE[parseInt(process.versions.node)] ?? [];

/** Call this before a code cache is used, or never, because V8 rejects code that was compiled with other options. */
export function optimizeLate(): void {
  for (const option of LATE_OPTIMIZATION) setFlagsFromString(option);
}
