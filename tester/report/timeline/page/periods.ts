/**
 * Draws the gaps between the timeline's rows: quiet periods, and folds (stretches of repeating rows that are collapsed
 * into one band).
 */
import { getOrInsert } from "../../../base/get-or-insert";
import { counted } from "../../../base/text/counted";
import type { FreeSpace } from "../../cluster-view/free-space";
import type { Fold } from "../folds";
import { QUIET_US } from "../rows";
import {
  colours,
  drawLabelBox,
  fillRect,
  fitText,
  FONT,
  line,
  pen,
  READABLE_PX,
  setStroke,
  SMALL_FONT,
  widthOf,
  write,
} from "./canvas";
import { summarizeMessagesIn } from "./repeats";
import { GUTTER_PX, type View } from "./view";

/** A quiet period that is at least this many rows high is drawn as a band. */
const BAND_ROWS = 2.5;
const LINE_PX = 16;

const foldSummaries = new WeakMap<Fold, string>();

function formatDuration(us: number): string {
  return us < 1_000_000 ? `${Math.round(us / 1_000)} ms` : `${(us / 1_000_000).toFixed(2)} s`;
}

export function drawPeriods(view: View, space: FreeSpace): void {
  const { turns } = view.run;
  if (view.axis !== "rows" || view.rowPx < READABLE_PX) return;
  const folds = view.foldsInView();
  for (const fold of folds) {
    const us = turns[fold.last].atUs - turns[fold.first].atUs;
    const title = `▸ For ${formatDuration(us)}, ${counted(fold.rows, "row")} like those above`;
    const summary = getOrInsert(foldSummaries, fold, () => summarizeMessagesIn(view.run, fold));
    drawBand(view, ...view.extentOf(fold), [title, summary], space);
  }
  // A period ends at the next row, which may be below the visible part.
  for (const turn of [...view.shownInView(1), ...folds.map(({ first }) => first)]) {
    const before = view.turnBefore(turn) ?? turn;
    const quietUs = turns[turn].atUs - turns[before].atUs;
    if (quietUs > QUIET_US) drawQuietPeriod(view, view.y(before), view.y(turn), quietUs, space);
  }
}

function drawQuietPeriod(view: View, above: number, below: number, us: number, space: FreeSpace): void {
  const half = view.rowPx / 2;
  if (below - above - view.rowPx >= BAND_ROWS * view.rowPx)
    return drawBand(view, above + half, below - half, [`A wait of ${formatDuration(us)}`], space);
  const y = (above + below) / 2;
  setStroke(colours.line, 1, [2, 5]);
  line(GUTTER_PX - 8, y, view.widthPx, y);
  pen.font = `italic ${SMALL_FONT}`;
  const text = `${formatDuration(us)} ⋮`;
  write(colours.faint, text, GUTTER_PX - 14 - widthOf(text), y);
}

/** Shades a period across all lanes. Its text stays in the visible part. */
function drawBand(view: View, top: number, bottom: number, texts: readonly string[], space: FreeSpace): void {
  const left = GUTTER_PX - 8;
  const width = view.widthPx - left;
  pen.globalAlpha = 0.75;
  fillRect(colours.panel, left, top, width, bottom - top);
  pen.globalAlpha = 1;
  setStroke(colours.faint);
  for (const y of [top, bottom]) line(left, y, view.widthPx, y);
  const from = Math.max(top, 0);
  const to = Math.min(bottom, view.heightPx);
  texts.forEach((whole, i) => {
    pen.font = i === 0 ? `bold ${FONT}` : SMALL_FONT;
    const text = fitText(whole, width - 20);
    const textPx = widthOf(text) + 12;
    const y = (from + to) / 2 + (i - texts.length / 2) * LINE_PX;
    const box = { x: left + (width - textPx) / 2, y, width: textPx, height: LINE_PX };
    if (text !== "" && y >= from && space.claim(box)) drawLabelBox(text, box, colours.ink, colours.panel);
  });
}
