/** Converts the numbered steps of a run's narrative into the key events that the cluster view (the animation) plays. */
import type { PlayerStep } from "../cluster-view/player";
import type { NarrativeStep } from "../narrative/step";
import { isBad, type TimelineData } from "./timeline-data";

/** A caption stands alone, so it begins with the faults before its step, and says what is wrong. */
export function toPlayerSteps({ steps, omitted, events }: TimelineData): PlayerStep[] {
  return steps.map(({ n, kind, nodes, disk, faults, text, finding }) => ({
    place: Math.max(0, Math.min(n - omitted, events.length - 1)),
    text: [faults?.text, finding ?? text].filter(Boolean).join(" "),
    kind,
    nodes,
    disk,
  }));
}

/**
 * Returns the step at which a page opens, or -1: that of the code frame, or else the first that went wrong. A failure
 * of progress opens at its end, unless a rule was certainly broken before.
 */
export function findOpeningStep(steps: readonly NarrativeStep[]): number {
  if (steps.at(-1)?.isUnmet && !steps.some(({ kind }) => kind === "cause")) return steps.length - 1;
  const framed = steps.findIndex(({ hasCode }) => hasCode);
  return framed >= 0 ? framed : steps.findIndex(isBad);
}
