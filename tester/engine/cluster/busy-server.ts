/**
 * Finds a "storm": a server that sends hundreds of RPCs a second although nobody submits commands. It only explains a
 * failure in the report, and affects no verdict.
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
export type Commanded = ReadonlySet<number>;

function isQuiet(second: number, commanded: Commanded): boolean {
  return !commanded.has(second) && !commanded.has(second - 1);
}

/**
 * Returns the busiest server that had no commands, or the first one in a tie. `busy` lists each server's busy seconds.
 */
export function stormIn(busy: readonly (readonly BusySecond[])[], commanded: Commanded): Storm | undefined {
  const found = busy.flatMap((seconds, server): Storm[] => {
    const last = seconds.filter(({ second }) => isQuiet(second, commanded)).at(-1);
    return last === undefined ? [] : [{ server, ...last }];
  });
  return found.sort((a, b) => b.calls - a.calls)[0];
}
