/** Finds what a server did from its last boot to the end of a run. */
import type { NodeId, TraceEvent, EventOf } from "../engine/trace/event";
import { isKind } from "./search-lists";
import type { TraceIndex } from "./trace-index";

export interface ActivitySinceBoot {
  events: TraceEvent[];
  /** The last event that changed the server's term, role or up/down status. */
  change: EventOf<"boot" | "crash" | "state"> | undefined;
  /** The last index that the server applied, or 0. */
  applied: number;
}

export function activityOfLastBoot(id: NodeId, run: TraceIndex): ActivitySinceBoot {
  const own = run.between(id);
  const events = own.slice(own.findLastIndex(isKind("boot")));
  const change = events.findLast(isKind("boot", "crash", "state"));
  const last = events.findLast(isKind("apply", "applySnapshot"));
  return { events, change, applied: last?.index ?? 0 };
}
