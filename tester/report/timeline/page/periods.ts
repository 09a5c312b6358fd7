/**
 * Draws the gaps between the timeline's rows: quiet periods, and folds (stretches of repeating rows that are collapsed
 * into one band).
 */
import { counted } from "../../../base/text/counted";
import type { FreeSpace } from "../../cluster-view/free-space";
import type { Fold } from "../folds";
import { QUIET_US } from "../rows";
import { colours, fitText, FONT, line, pen, drawLabelBox, READABLE_PX, SMALL_FONT } from "./canvas";
import type { PageRun } from "./run";
import { GUTTER_PX, type View } from "./view";

/** A quiet period that is at least this many rows high is drawn as a band. */
const BAND_ROWS = 2.5;
const LINE_PX = 16;

function formatDuration(us: number): string {
  return us < 1_000_000 ? `${Math.round(us / 1_000)} ms` : `${(us / 1_000_000).toFixed(2)} s`;
}

export class Periods {
  private readonly foldSummaries = new WeakMap<Fold, string>();

  constructor(
    private readonly run: PageRun,
    private readonly view: View,
  ) {}

  draw(space: FreeSpace): void {
    const { view, run } = this;
    if (view.axis !== "rows" || view.rowPx < READABLE_PX) return;
    const folds = view.foldsInView();
    for (const fold of folds) this.fold(fold, space);
    // A period ends at the next row, which may be below the visible part.
    for (const turn of [...view.shownInView(1), ...folds.map(({ first }) => first)]) {
      const before = view.turnBefore(turn);
      const quietUs = before === undefined ? 0 : run.turns[turn].atUs - run.turns[before].atUs;
      if (quietUs > QUIET_US) this.drawQuietPeriod(view.y(before!), view.y(turn), quietUs, space);
    }
  }

  private drawQuietPeriod(above: number, below: number, us: number, space: FreeSpace): void {
    const { view } = this;
    const half = view.rowPx / 2;
    if (below - above - view.rowPx >= BAND_ROWS * view.rowPx)
      return this.drawBand(above + half, below - half, [`A wait of ${formatDuration(us)}`], space);
    const y = (above + below) / 2;
    pen.strokeStyle = colours.line;
    pen.lineWidth = 1;
    pen.setLineDash([2, 5]);
    line(GUTTER_PX - 8, y, view.widthPx, y);
    pen.setLineDash([]);
    pen.fillStyle = colours.faint;
    pen.font = `italic ${SMALL_FONT}`;
    const text = `${formatDuration(us)} ⋮`;
    pen.fillText(text, GUTTER_PX - 14 - pen.measureText(text).width, y);
  }

  private fold(fold: Fold, space: FreeSpace): void {
    const { view, run } = this;
    const us = run.turns[fold.last].atUs - run.turns[fold.first].atUs;
    const title = `▸ For ${formatDuration(us)}, ${counted(fold.rows, "row")} like those above`;
    if (!this.foldSummaries.has(fold)) this.foldSummaries.set(fold, run.summarizeMessagesIn(fold));
    const [top, bottom] = view.extentOf(fold);
    this.drawBand(top, bottom, [title, this.foldSummaries.get(fold)!], space);
  }

  /** Shades a period across all lanes. Its text stays in the visible part. */
  private drawBand(top: number, bottom: number, texts: readonly string[], space: FreeSpace): void {
    const { view } = this;
    const left = GUTTER_PX - 8;
    const width = view.widthPx - GUTTER_PX + 8;
    pen.globalAlpha = 0.75;
    pen.fillStyle = colours.panel;
    pen.fillRect(left, top, width, bottom - top);
    pen.globalAlpha = 1;
    pen.strokeStyle = colours.faint;
    pen.lineWidth = 1;
    for (const y of [top, bottom]) line(left, y, left + width, y);
    const from = Math.max(top, 0);
    const to = Math.min(bottom, view.heightPx);
    texts.forEach((whole, i) => {
      pen.font = i === 0 ? `bold ${FONT}` : SMALL_FONT;
      const text = fitText(whole, width - 20);
      const textPx = pen.measureText(text).width + 12;
      const y = (from + to) / 2 + (i - texts.length / 2) * LINE_PX;
      const box = { x: left + (width - textPx) / 2, y, width: textPx, height: LINE_PX };
      if (text !== "" && y >= from && space.claim(box)) drawLabelBox(text, box, colours.ink, colours.panel);
    });
  }
}
