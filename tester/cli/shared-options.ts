/** The options and the action that the commands share. */
import type { Command } from "commander";
import { JOBS_DEFAULT_MAX } from "../run/jobs";
import { MEMORY_LIMIT_MB } from "../run/limits";

/** An option's flag and its help text. */
export type Flag = readonly [flag: string, help: string];

export const SANDBOX: Flag = ["--sandbox <kind>", "strict (Linux), process, none, or auto (the best one available)"];
export const MEMORY: Flag = ["--memory <mb>", `memory limit per child process (default: ${MEMORY_LIMIT_MB})`];

/** @param what the things that run in parallel, such as "runs" */
export function jobsFlag(what: string): Flag {
  return ["--jobs <n>", `number of ${what} in parallel (default: one per core, at most ${JOBS_DEFAULT_MAX})`];
}

/** Commander's parser for a repeatable option. It gathers the values in a list. */
export function collect(value: string, before: string[] = []): string[] {
  return [...before, value];
}

/**
 * Returns an action that loads a command's function, passes it the arguments and options, and exits with its result.
 */
export function exitsWith(
  load: () => (...args: never[]) => number | Promise<number>,
  optionsOf = (command: Command): object => command.optsWithGlobals(),
) {
  return async function (this: Command): Promise<void> {
    process.exitCode = (await Reflect.apply(load(), undefined, this.processedArgs.concat(optionsOf(this)))) as number;
  };
}
