/** Finds a server that sets timers or sends calls without a pause though nobody asks anything of it. */
import type { NodeId } from "../trace/event";
import type { BusySecond } from "./budget";

/** A busy server, and the last of its busy seconds. */
export interface Storm extends BusySecond {
  server: NodeId;
}

/** The seconds of virtual time in which commands were given. The work for a command takes less than a second. */
export type Commanded = ReadonlySet<number>;

function isQuiet(second: number, commanded: Commanded): boolean {
  return !commanded.has(second) && !commanded.has(second - 1);
}

/** Returns the busiest such server, or the first of several. `busy` has the busy seconds of each server. */
export function stormIn(busy: readonly (readonly BusySecond[])[], commanded: Commanded): Storm | undefined {
  const found = busy.flatMap((seconds, server): Storm[] => {
    const last = seconds.filter(({ second }) => isQuiet(second, commanded)).at(-1);
    return last === undefined ? [] : [{ server, ...last }];
  });
  return found.sort((a, b) => b.timers + b.calls - a.timers - a.calls)[0];
}
