/** Decides whether to suggest `raftlab shrink` for a failure. */
import { serverOf, type NodeId, type TraceEvent } from "../../../engine/trace/event";
import { isTrigger } from "../../../engine/trace/turns";
import type { Violation } from "../../../laws/violation";
import { LONG_EVENTS } from "../../../run/limits";
import { isListable } from "./first-lists";

const MESSAGES_AND_FAULTS: readonly TraceEvent["kind"][] = ["deliver", "return", "noreply", "crash", "kill", "stall"];

/**
 * A counterexample lists the messages and faults that led to a failure. So it is useless if no message or fault reached
 * the nodes that the violation names. If the violation names none, every node counts.
 */
export function isWorthShrinking(
  events: readonly TraceEvent[],
  violation: Pick<Violation, "servers" | "traffic">,
): boolean {
  // Each guess would repeat the flood, and the search would take minutes.
  if (events.length > LONG_EVENTS && events.at(-1)!.kind === "overrun") return false;
  const nodes = violation.servers;
  const isOwn = (event: TraceEvent): boolean => nodes.length === 0 || nodes.includes(serverOf(event));
  const own = events.filter(isOwn);
  return (
    isListable({ events, violation }) &&
    own.some(({ kind }) => MESSAGES_AND_FAULTS.includes(kind)) &&
    !batchesInputs(own)
  );
}

/**
 * Whether a node got an input before its `setImmediate` callback ran, as in a program that sends in batches. A
 * counterexample runs such callbacks after each step, so it can't repeat that.
 */
function batchesInputs(events: readonly TraceEvent[]): boolean {
  const pendingAtUs = new Map<NodeId, number>();
  return events.some((event) => {
    if (event.kind === "arm" && event.delayUs === 0) pendingAtUs.set(event.server, event.atUs);
    else if (event.kind === "fire") pendingAtUs.delete(event.server);
    else if (isTrigger(event)) return pendingAtUs.get(event.server) === event.atUs;
    return false;
  });
}
