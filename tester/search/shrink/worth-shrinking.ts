/** Decides whether to suggest `raftlab shrink` for a failure. */
import { serverOf, type NodeId, type TraceEvent } from "../../engine/trace/event";
import { isListable } from "./first-lists";

const TOLD: readonly TraceEvent["kind"][] = ["deliver", "return", "noreply", "crash", "kill", "stall"];

/**
 * A counterexample tells the messages and faults that led to a failure. It has nothing to tell if the nodes at fault
 * met none.
 *
 * @param nodes those that the violation names. If it names none, all count.
 */
export function isWorthShrinking(events: readonly TraceEvent[], nodes: readonly NodeId[]): boolean {
  const isOwn = (event: TraceEvent): boolean => nodes.length === 0 || nodes.includes(serverOf(event));
  return isListable(events) && events.some((event) => TOLD.includes(event.kind) && isOwn(event));
}
