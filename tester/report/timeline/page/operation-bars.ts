/** Draws the clerks' operations, and the stalls (delays of one thread), as bars in the full timeline. */
import type { FreeSpace } from "../../cluster-view/free-space";
import { colours, drawLabelBox, fillRect, fitText, pen, READABLE_PX, setStroke, SMALL_FONT, widthOf } from "./canvas";
import type { View } from "./view";

const LABEL_MAX_PX = 140;

/** An operation is drawn on its clerk's lane, and a stall beside its server's. A bar is dashed if it never ends. */
export function drawOperations(view: View): void {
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
export function labelEarlierOperations(view: View, space: FreeSpace): void {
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
