/** Finds a server that sets timers or sends calls without a pause though nobody asks anything of it. */
import type { NodeId } from "../trace/event";
import type { BusySecond } from "./budget";

/** A busy server, and the last of its busy seconds. */
export interface Storm extends BusySecond {
  server: NodeId;
}

/** When commands were given, in seconds of virtual time. What follows from one takes less than a second. */
export type Commanded = ReadonlySet<number>;

function isQuiet(second: number, commanded: Commanded): boolean {
  return !commanded.has(second) && !commanded.has(second - 1);
}

/** The busiest such server; the first of equals. `busy` has the busy seconds of each. */
export function stormIn(busy: readonly (readonly BusySecond[])[], commanded: Commanded): Storm | undefined {
  const found = busy.flatMap((seconds, server): Storm[] => {
    const last = seconds.filter(({ second }) => isQuiet(second, commanded)).at(-1);
    return last === undefined ? [] : [{ server, ...last }];
  });
  return found.sort((a, b) => b.timers + b.calls - a.timers - a.calls)[0];
}
