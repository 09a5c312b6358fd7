/** Finds the event or message under a click on the timeline's canvas. */
import type { TimelineSelection } from "./run";
import type { Segment, View } from "./view";

/** The maximum distance between a click and the thing that it selects. */
const REACH_PX = 9;

function distanceToSegment(x: number, y: number, { x1, y1, x2, y2 }: Segment): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const along = Math.max(0, Math.min(1, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x - (x1 + along * dx), y - (y1 + along * dy));
}

/** Returns what a click on the canvas selects: a nearby turn, or else a nearby message, or else the row. */
export function findNearest(view: View, x: number, y: number): TimelineSelection {
  const row = rowAt(view, x, y);
  if (row.distancePx <= REACH_PX) return { place: row.place };
  let best = { choice: { place: row.place } as TimelineSelection, distancePx: REACH_PX };
  for (const message of view.messagesInView()) {
    const line = view.segmentOf(message);
    if (line === undefined) continue;
    // A message's label is above its line, and can be clicked too.
    const distancePx = Math.min(distanceToSegment(x, y, line), distanceToSegment(x, y + 7, line));
    if (distancePx < best.distancePx) best = { choice: { place: message.end ?? message.sent, message }, distancePx };
  }
  return best.choice;
}

function rowAt(view: View, x: number, y: number): { place: number; distancePx: number } {
  const { turns } = view.run;
  let best: { place: number; distancePx: number; score: number } | undefined;
  for (const turn of view.shownInView()) {
    const dy = Math.abs(view.y(turn) - y);
    if (dy > Math.max(REACH_PX, view.rowPx)) continue;
    const lane = view.x(turns[turn].node);
    const dx = lane === undefined ? 20 : Math.abs(lane - x);
    const score = dy * 4 + dx;
    if (best === undefined || score < best.score) {
      best = { place: turns[turn].first, distancePx: Math.hypot(dx, dy), score };
    }
  }
  // If there is no row at that height, select the next one.
  return best ?? { place: turns[view.turnAt(y + view.scrollPx)].first, distancePx: Infinity };
}
