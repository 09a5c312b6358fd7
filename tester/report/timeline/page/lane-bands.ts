/** Draws a node's lane in the full timeline. A server's lane shows its role, its term and its faults over time. */
import { getOrInsert } from "../../../base/get-or-insert";
import type { NodeId } from "../../../engine/trace/event";
import type { ObservedState } from "../../../explain/server-state";
import { colourOfTerm, colours, fillRect, line, pen, setStroke } from "./canvas";
import type { View } from "./view";

const BAND_PX = { follower: 3, candidate: 12, leader: 18 };

/**
 * The lines along the lane of a paused or cut-off server. In `sides`, -1 is the lane's left edge and 1 its right edge.
 */
const PAUSED = { sides: [-1, -0.5, 0.5, 1], dash: [1, 4], widthPx: 1 };
const CUT_OFF = { sides: [-1, 1], dash: [6, 4], widthPx: 1.5 };

/** The pattern for a server that is down, by its color. */
const hatchings = new Map<string, CanvasPattern>();

/** Draws a client's lane as a line, and a server's as a band for each period in which its state doesn't change. */
export function drawLane(view: View, node: NodeId): void {
  const { run } = view;
  const x = view.x(node)!;
  setStroke(colours.line);
  if (node >= run.servers) return line(x, 0, x, view.heightPx);
  const { first, last } = view.turnsInView();
  const spans = run.animation.states.spans[node];
  let y = Math.max(-20, view.y(first));
  for (let i = spans.indexAt(run.turns[first].first); spans.places[i] <= run.turns[last].last; i++) {
    const next = spans.places.at(i + 1);
    const until = next === undefined ? view.y(run.turns.length - 1) + 8 : view.y(run.turnOf[next]);
    // A period of less than half a pixel is merged into the next one.
    if (until - y < 0.5 && next !== undefined) continue;
    drawBand(view, x, y, Math.min(until, view.heightPx + 20), spans.values[i]);
    y = until;
  }
}

function drawBand(view: View, x: number, from: number, to: number, state: ObservedState): void {
  const half = view.lanePx / 2 - 3;
  const term = state.term.value;
  if (state.isPaused || state.isCut) {
    const { sides, widthPx, dash } = state.isPaused ? PAUSED : CUT_OFF;
    fillRect(colours.shade, x - half, from, 2 * half, to - from);
    setStroke(colours.faint, widthPx, dash);
    for (const side of sides) line(x + side * half, from, x + side * half, to);
  }
  if (!state.isUp) {
    // A server without a term hasn't started yet, so it isn't drawn as down.
    if (term !== undefined)
      fillRect(getOrInsert(hatchings, colours.faint, createHatching), x - half, from, 2 * half, to - from);
    return;
  }
  const role = state.role.value ?? "follower";
  const width = BAND_PX[role];
  const left = x - width / 2;
  if (role !== "candidate") return fillRect(colourOfTerm(term), left, from, width, to - from);
  // A candidate's band is a ladder.
  setStroke(colourOfTerm(term), 1.5);
  pen.strokeRect(left, from, width, to - from);
  for (let y = from; y < Math.min(to, view.heightPx); y += 5) line(left, y, left + width, y);
}

function createHatching(): CanvasPattern {
  const tile = Object.assign(document.createElement("canvas"), { width: 8, height: 8 });
  const tilePen = tile.getContext("2d")!;
  tilePen.strokeStyle = colours.faint;
  tilePen.globalAlpha = 0.5;
  for (const shift of [-8, 0, 8]) line(shift, 8, shift + 8, 0, tilePen);
  return pen.createPattern(tile, "repeat")!;
}
