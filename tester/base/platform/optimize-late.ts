/** Tunes V8 for a process that runs much code only briefly, such as the TypeScript compiler or a suite of tests. */
import { setFlagsFromString } from "node:v8";

/** Node 20 spends up to a third of such a process's CPU time on optimizing. Later versions lack this option. */
export const LATE_OPTIMIZATION = process.versions.node.startsWith("20.") ? ["--interrupt-budget=1000000"] : [];

/** Don't call this in a process that has a code cache, because V8 rejects code that was compiled with other options. */
export function optimizeLate(): void {
  for (const option of LATE_OPTIMIZATION) setFlagsFromString(option);
}
