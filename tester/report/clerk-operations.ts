import type { EventOf, TraceEvent } from "../engine/trace/event";

/** A clerk's operation. It has no `ok` if it never returned. */
export interface Operation {
  invoke: EventOf<"invoke">;
  ok: EventOf<"ok"> | undefined;
}

/** Returns the clerks' operations in the order in which they began. */
export function operationsIn(events: readonly TraceEvent[]): Operation[] {
  const ends = new Map(events.filter((each) => each.kind === "ok").map((ok) => [ok.operation, ok]));
  return events.filter((each) => each.kind === "invoke").map((invoke) => ({ invoke, ok: ends.get(invoke.operation) }));
}
