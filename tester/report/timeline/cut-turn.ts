/**
 * Tells what the timeline page doesn't know about a failed run's last turn (a node's handling of one event). The trace
 * ends at the effect that broke a law, so it lacks that turn's later effects, and the result of `getState` after it.
 */
import { serverOf, type NodeId } from "../../engine/trace/event";
import { partOf } from "../../engine/trace/turns";
import type { TimelineData } from "./timeline-data";

type Run = Pick<TimelineData, "events" | "states">;

export const READ_EARLIER = "as read before this event";

/** Whether the run ends in the middle of a server's turn, at the event with the index `place`. */
export function isCutAt({ events }: Run, server: NodeId, place: number): boolean {
  const event = events[place];
  const isInTurn = ["effect", "error"].includes(partOf(event)) && event.kind !== "state";
  return place === events.length - 1 && isInTurn && serverOf(event) === server;
}

/** Whether a server's role and term date from before its cut turn, because its fields don't show them. */
export function isStateStale(run: Run, server: NodeId, place: number): boolean {
  return (
    isCutAt(run, server, place) &&
    !run.states.some((each) => each.server === server && each.fields.includes('"currentTerm":'))
  );
}
