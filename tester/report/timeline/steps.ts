/** Turns the marks of a failed run into the key events that the cluster view plays. */
import type { TraceEvent } from "../../engine/trace/event";
import { causeOf, type PlayerStep } from "../cluster-view/player";
import { isBad, KEY_EVENTS_MAX, type TimelineMark, type TimelineData } from "./timeline-data";

/** Returns the key events, each with its mark. A run that broke no law has none. */
export function stepsOf({ marks, omitted, events }: TimelineData): (PlayerStep & { mark: TimelineMark })[] {
  const end = marks.findIndex(({ kind }) => kind === "violation");
  const kept = marks.filter((mark, i) => end >= 0 && (i <= end || isBad(mark))).slice(-KEY_EVENTS_MAX);
  return kept.map((mark) => ({
    ...mark,
    place: Math.min(mark.n - omitted, events.length - 1),
    kind: mark.kind === "turning point" ? "event" : mark.kind,
    mark,
  }));
}

/**
 * Returns the index of the step at which the page opens. That is the one that the headline describes: an error, or else
 * a certain cause, or else the violation. A run that timed out or exceeded a limit has nothing to show at its end, so
 * any cause will do.
 */
export function openingOf(steps: readonly PlayerStep[], events: readonly TraceEvent[]): number {
  const violation = steps.findIndex(({ kind }) => kind === "violation");
  const { kind } = events[steps[violation].place];
  const isProven = kind !== "throw" && steps.some((step) => step.kind === "cause");
  return isProven || kind === "unmet" || kind === "overrun" ? causeOf(steps) : violation;
}
