import { availableParallelism } from "node:os";
import { UsageError } from "../base/usage-error";

/** Without `--jobs`, a command starts one child process per core, up to this many. */
export const JOBS_DEFAULT_MAX = 16;

/** More child processes than this would only compete for resources. */
export const JOBS_MAX = 64;

/** Parses `--jobs`. @throws UsageError */
export function chooseJobs(text: string | undefined): number {
  if (text === undefined) return Math.min(availableParallelism(), JOBS_DEFAULT_MAX);
  const jobs = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (jobs < 1 || jobs > JOBS_MAX)
    throw new UsageError(`"${text}" is not a number of jobs. Use an integer from 1 to ${JOBS_MAX}.`);
  return jobs;
}
