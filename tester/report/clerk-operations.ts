import { indexBy } from "../base/index-by";
import type { EventOf, TraceEvent } from "../engine/trace/event";
import { isKind } from "../explain/search-lists";

/** A clerk's operation. It has no `ok` if it never returned. */
export interface Operation {
  invoke: EventOf<"invoke">;
  ok: EventOf<"ok"> | undefined;
}

/** Returns the clerks' operations in the order in which they began. */
export function operationsIn(events: readonly TraceEvent[]): Operation[] {
  const ends = indexBy(events.filter(isKind("ok")), "operation");
  return events.filter(isKind("invoke")).map((invoke) => ({ invoke, ok: ends.get(invoke.operation) }));
}
