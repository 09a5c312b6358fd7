/**
 * Paints the full timeline, a sequence diagram on a canvas. Each node has a lane, and each turn (a node's handling of
 * one event) has a row. This file sets the order of the layers, and draws the frame around them.
 */
import { FreeSpace } from "../../cluster-view/free-space";
import { drawArrows, labelArrows } from "./arrows";
import {
  colours,
  fillRect,
  FONT,
  line,
  pen,
  sample,
  setStroke,
  write,
  drawLabelBox,
  fitText,
  READABLE_PX,
  SMALL_FONT,
  widthOf,
} from "./canvas";
import { drawLane } from "./lane-bands";
import { drawPeriods } from "./periods";
import { drawBanners, drawStepBoxes, drawStepSigns } from "./remarks";
import type { TimelineSelection } from "./run";
import { drawPrints, drawTurns } from "./turn-notes";
import { GUTTER_PX, type View } from "./view";

const LABEL_MAX_PX = 140;

/**
 * Draws the clerks' operations, and the stalls (delays of one thread), as bars in the full timeline.
 *
 * An operation is drawn on its clerk's lane, and a stall beside its server's. A bar is dashed if it never ends.
 */
function drawOperations(view: View): void {
  for (const { node, fromTurn, toTurn, isOpen, column } of view.run.bars) {
    const x = view.x(node);
    const from = view.y(fromTurn);
    const to = view.y(toTurn);
    if (x === undefined || to < -20 || from > view.heightPx + 20) continue;
    const top = Math.max(from, -10);
    const height = Math.max(2, Math.min(to, view.heightPx + 10) - top);
    const [left, width] = column === undefined ? [x - 6, 12] : [x - 12 - 10 * column, 7];
    fillRect(column === undefined ? colours.panel : colours.focus, left, top, width, height);
    setStroke(colours.ink, 1.5, isOpen ? [4, 3] : []);
    pen.strokeRect(left, top, width, height);
  }
}

/** Labels the running operations whose start is out of view. The labels go at the top edge, stacked if they collide. */
function labelEarlierOperations(view: View, space: FreeSpace): void {
  if (view.rowPx < READABLE_PX) return;
  const earlier = view.run.bars.filter(({ fromTurn, toTurn }) => view.y(fromTurn) < 0 && view.y(toTurn) > 30);
  pen.font = SMALL_FONT;
  setStroke(colours.faint);
  for (const { node, label } of earlier.sort((a, b) => a.node - b.node)) {
    const x = view.x(node);
    const text = fitText(label, LABEL_MAX_PX);
    if (x === undefined || text === "") continue;
    const width = widthOf(text) + 8;
    const left = view.clampToView(x, x - width / 2, width);
    const box = space.claim(...[3, 22, 41].map((y) => ({ x: left, y, width, height: 16 })));
    if (box === undefined) continue;
    drawLabelBox(text, box, colours.ink, colours.panel);
    pen.strokeRect(box.x, box.y, width, box.height);
  }
}

/** The least distance between two times in the left column. */
const TIME_GAP_PX = 16;
/** If more rows are in view, the column of times looks at only some of them. */
const TIMED_ROWS_MAX = 4_000;

/** Draws only the visible part of the timeline, so the cost of a frame doesn't grow with the run. */
export function paint(view: View, selection: TimelineSelection): void {
  pen.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  pen.textBaseline = "middle";
  fillRect(colours.paper, 0, 0, view.widthPx, view.heightPx);
  highlightRow(view, view.run.turnOf[selection.place]);
  drawGroupBorders(view);
  for (const node of view.lanes) drawLane(view, node);
  drawOperations(view);
  drawStepBoxes(view);
  drawArrows(view, selection);
  drawTimes(view);
  drawTexts(view, selection);
  drawStepSigns(view);
}

/** The most important text claims its space first. Text that would cover other text is left out. */
function drawTexts(view: View, selection: TimelineSelection): void {
  const space = new FreeSpace();
  drawPeriods(view, space);
  drawBanners(view, space);
  labelEarlierOperations(view, space);
  const prints = drawTurns(view, space);
  labelArrows(view, selection, space);
  drawPrints(view, prints, space);
}

/** Shades the selected row, and puts a bar at its left end. */
function highlightRow(view: View, turn: number): void {
  const height = Math.max(4, Math.min(24, view.rowPx));
  const top = view.y(turn) - height / 2;
  fillRect(colours.shade, 0, top, view.widthPx, height);
  fillRect(colours.focus, 0, top, 4, height);
}

/** Draws a line between the lanes of two replica groups. */
function drawGroupBorders(view: View): void {
  setStroke(colours.faint);
  for (const { nodes } of view.sections.slice(1)) {
    // A line in the middle of a pixel is sharp.
    const x = Math.round(view.x(nodes[0])! - view.lanePx / 2) + 0.5;
    line(x, 0, x, view.heightPx);
  }
}

/** Writes the rows' times in the left column, in seconds. It skips a time that repeats, or that has no room. */
function drawTimes(view: View): void {
  fillRect(colours.paper, 4, 0, GUTTER_PX - 10, view.heightPx);
  pen.font = FONT;
  pen.textAlign = "right";
  let previous = { y: -Infinity, atUs: -1 };
  for (const turn of sample(view.shownInView(), TIMED_ROWS_MAX)) {
    const { atUs } = view.run.turns[turn];
    const y = view.y(turn);
    if (atUs === previous.atUs || y - previous.y < TIME_GAP_PX) continue;
    write(colours.faint, (atUs / 1_000_000).toFixed(4), GUTTER_PX - 14, y);
    previous = { y, atUs };
  }
  pen.textAlign = "left";
}
