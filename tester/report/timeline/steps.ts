/** Turns the marks of a failed run into the story that the cluster view plays. */
import type { Step } from "../cluster-view/player";
import { isBad, STORY_MAX, type Mark, type MarkKind, type TimelineData } from "./timeline-data";

const KINDS: Readonly<Record<MarkKind, Step["kind"]>> = {
  "turning point": "event",
  story: "event",
  stall: "stall",
  hint: "suspect",
  rule: "cause",
  violation: "violation",
};

/** Returns the story's steps, each with its mark. A run that broke no law has no story. */
export function stepsOf({ marks, omitted, events }: TimelineData): (Step & { mark: Mark })[] {
  const end = marks.findIndex(({ kind }) => kind === "violation");
  const told = marks.filter((mark, i) => end >= 0 && (i <= end || isBad(mark))).slice(-STORY_MAX);
  return told.map((mark) => ({
    place: Math.min(mark.n - omitted, events.length - 1),
    text: mark.text,
    kind: KINDS[mark.kind],
    nodes: mark.nodes,
    disk: mark.disk,
    mark,
  }));
}

/** Returns the index of the step at which the page opens: the cause, or else the violation. */
export function openingOf(steps: readonly Step[]): number {
  return steps.findIndex(({ kind }) => kind !== "event");
}
