/**
 * Finds a "storm": a server that sends hundreds of RPCs a second although nobody submits commands. It affects no
 * verdict, but explains a failure in the report, and may make the suite skip its remaining tests.
 */
import type { NodeId } from "../trace/event";
import type { BusySecond } from "./budget";

/** A server that keeps sending RPCs although it has no commands, and its most recent busy second. */
export interface Storm extends BusySecond {
  server: NodeId;
}

/**
 * The seconds of virtual time in which commands were submitted. Servers may be busy in each such second and the next.
 */
export type CommandSeconds = ReadonlySet<number>;

function isQuiet(second: number, commandSeconds: CommandSeconds): boolean {
  return !commandSeconds.has(second) && !commandSeconds.has(second - 1);
}

/**
 * Returns the busiest server that had no commands, or the first one in a tie. `busy` lists each server's busy seconds.
 */
export function findStorm(busy: readonly (readonly BusySecond[])[], commandSeconds: CommandSeconds): Storm | undefined {
  const found = busy.flatMap((seconds, server): Storm[] => {
    const last = seconds.filter(({ second }) => isQuiet(second, commandSeconds)).at(-1);
    return last === undefined ? [] : [{ server, ...last }];
  });
  return found.sort((a, b) => b.calls - a.calls)[0];
}
