/** Decides whether to suggest `raftlab shrink` for a failure. */
import { serverOf, type TraceEvent } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { isListable } from "./first-lists";

const TOLD: readonly TraceEvent["kind"][] = ["deliver", "return", "noreply", "crash", "kill", "stall"];

/**
 * A counterexample tells the messages and faults that led to a failure. It has nothing to tell if the nodes at fault
 * met none. If the violation names no node, all count.
 */
export function isWorthShrinking(
  events: readonly TraceEvent[],
  violation: Pick<Violation, "servers" | "traffic">,
): boolean {
  const nodes = violation.servers;
  const isOwn = (event: TraceEvent): boolean => nodes.length === 0 || nodes.includes(serverOf(event));
  return isListable({ events, violation }) && events.some((event) => TOLD.includes(event.kind) && isOwn(event));
}
