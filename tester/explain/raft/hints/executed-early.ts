/** Entries that hold what an append made of its key, and not the append: somebody executed it before it was in the log. */
import type { EventOf } from "../../../engine/trace/event";
import { textsIn, type Asked, type Clients } from "./clerk-operations";
import type { World } from "../world";

export interface MadeBefore {
  append: Asked;
  at: EventOf<"apply">;
  /** What stands in the log in place of the append: earlier writes, and its own text behind them. */
  text: string;
}

export function madeBeforeTheLog({ events }: World, clients: Clients): MadeBefore | undefined {
  const writes = [...clients.asked.values()].filter(({ invoke }) => invoke.op !== "get" && invoke.value !== "");
  const written = new Set(writes.flatMap(({ invoke }) => [invoke.key, invoke.value!]));
  for (const at of events) {
    if (at.kind !== "apply") continue;
    for (const text of textsIn(at.command).filter((each) => !written.has(each))) {
      const append = writes.find((each) => each.invoke.op === "append" && isBehind(each, text, writes));
      if (append !== undefined) return { append, at, text };
    }
  }
  return undefined;
}

/** Whether a text ends with an append, and with another write to its key before that. */
function isBehind({ invoke: { key, value } }: Asked, text: string, writes: readonly Asked[]): boolean {
  const before = text.endsWith(value!) ? text.slice(0, -value!.length) : "";
  return writes.some(({ invoke }) => invoke.key === key && invoke.value !== value && before.endsWith(invoke.value!));
}
