/** A protocol-independent view of a trace: the servers' turns, and the request and reply of each RPC. */
import type { EventOf, TraceEvent, NodeId } from "../engine/trace/event";
import { turnsOf, type Turn } from "../engine/trace/turns";

export interface TraceView {
  readonly events: readonly TraceEvent[];
  /** The number of servers, not counting clerks. */
  readonly servers: number;
  readonly items: readonly (Turn | TraceEvent)[];
  /** The RPCs by call number. If a request arrived more than once, `answer` is the last reply. */
  readonly calls: ReadonlyMap<number, { send: EventOf<"send">; answer?: EventOf<"answer"> }>;
}

export function viewOf(events: readonly TraceEvent[]): TraceView {
  const calls = new Map<number, { send: EventOf<"send">; answer?: EventOf<"answer"> }>();
  for (const event of events) {
    if (event.kind === "send") calls.set(event.call, { send: event });
    const call = event.kind === "answer" ? calls.get(event.call) : undefined;
    if (call !== undefined) call.answer = event as EventOf<"answer">;
  }
  return { events, servers: (events[0] as EventOf<"run">).servers, items: turnsOf(events), calls };
}

/** Facts and hints look only at this final part of a stuck run. Their texts hard-code the value as "the last 2 s". */
export const RECENT_US = 2_000_000;

/** Returns the last `state` event of each server that is up and claims to be leader. */
export function leadersAtEnd(events: readonly TraceEvent[]): EventOf<"state">[] {
  const leaders = new Map<NodeId, EventOf<"state">>();
  for (const event of events) {
    if (event.kind === "state" && event.isLeader) leaders.set(event.server, event);
    else if (event.kind === "state" || event.kind === "crash") leaders.delete(event.server);
  }
  return [...leaders.values()];
}
