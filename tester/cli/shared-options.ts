/** An option that several commands share: its flag and its help text. */
import { MEMORY_LIMIT_MB } from "../run/limits";
import { JOBS_DEFAULT_MAX } from "../run/jobs";

export type Flag = readonly [flag: string, help: string];

export const SANDBOX: Flag = ["--sandbox <kind>", "strict (Linux), process, none, or auto (the best one available)"];
export const MEMORY: Flag = ["--memory <mb>", `memory limit per child process (default: ${MEMORY_LIMIT_MB})`];

/** @param what the things that run in parallel, such as "runs" */
export function jobsOf(what: string): Flag {
  return ["--jobs <n>", `number of ${what} in parallel (default: one per core, at most ${JOBS_DEFAULT_MAX})`];
}

export function collect(value: string, before: string[] = []): string[] {
  return [...before, value];
}
