/**
 * Paints the full timeline on its canvas: a lane for each node that shows its role and term over time, then the
 * operations, messages and notes on top. Each row is a turn (a node's handling of one event), and `view.y` gives a
 * turn's position.
 */
import type { NodeId } from "../../../engine/trace/event";
import type { Palette } from "../../cluster-view/colours";
import { FreeSpace } from "../../cluster-view/free-space";
import type { ObservedState } from "../../../explain/server-state";
import { Arrows } from "./arrows";
import { colourOfTerm, colours, fitText, FONT, line, pen, drawLabelBox, READABLE_PX, SMALL_FONT } from "./canvas";
import { Periods } from "./periods";
import { Remarks } from "./remarks";
import type { TimelineSelection, TimelineSpan, PageRun } from "./run";
import { GUTTER_PX, type View } from "./view";

const BAND_PX = { follower: 3, candidate: 6, leader: 9 } as const;

/**
 * The lines along the lane of a paused or cut-off server. In `sides`, -1 is the lane's left edge and 1 its right edge.
 */
const PAUSED = { sides: [-1, -0.5, 0.5, 1], dash: [1, 4], widthPx: 1 };
const CUT_OFF = { sides: [-1, 1], dash: [6, 4], widthPx: 1.5 };
const OPERATION_PX = 140;

/** Draws only the visible part of the timeline, so the cost of a frame doesn't grow with the run. */
export class Painter {
  private readonly arrows: Arrows;
  private readonly remarks: Remarks;
  private readonly periods: Periods;
  private hatch: CanvasPattern | null = null;
  private hatchPalette: Palette | undefined;

  constructor(
    private readonly run: PageRun,
    private readonly view: View,
  ) {
    this.arrows = new Arrows(run, view);
    this.remarks = new Remarks(run, view);
    this.periods = new Periods(run, view);
  }

  draw(choice: TimelineSelection): void {
    const { view } = this;
    pen.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    pen.fillStyle = colours.paper;
    pen.fillRect(0, 0, view.widthPx, view.heightPx);
    pen.textBaseline = "middle";
    this.drawCursor(choice);
    this.drawGroupBorders();
    for (const node of view.lanes) this.drawLane(node);
    for (const operation of this.run.operations) this.drawOperation(operation);
    this.remarks.drawStepMarks("boxes");
    this.arrows.draw(choice);
    // The most important text claims its space first. Text that would cover other text is left out.
    const space = new FreeSpace();
    this.drawTimeColumn();
    this.periods.draw(space);
    this.remarks.drawBanners(space);
    this.labelEarlierOperations(space);
    this.remarks.turns(space);
    this.arrows.drawLabels(choice, space);
    this.remarks.drawPrints(space);
    this.remarks.drawStepMarks("signs");
  }

  private drawCursor({ place }: TimelineSelection): void {
    const { view, run } = this;
    const y = view.y(run.turnOf[place]);
    const half = Math.max(2, Math.min(12, view.rowPx / 2));
    pen.fillStyle = colours.shade;
    pen.fillRect(0, y - half, view.widthPx, 2 * half);
    pen.fillStyle = colours.focus;
    pen.fillRect(0, y - half, 4, 2 * half);
  }

  /**
   * Draws a client's lane as a line, and a server's as a band for each period in view in which its state doesn't
   * change.
   */
  private drawLane(node: NodeId): void {
    const { view, run } = this;
    const x = view.x(node)!;
    pen.strokeStyle = colours.line;
    pen.lineWidth = 1;
    if (node >= run.servers) return line(x, 0, x, view.heightPx);
    const { first, last } = view.turnsInView();
    const spans = run.animation.states.spans[node];
    let i = spans.indexAt(run.turns[first].first);
    let y = Math.max(-20, view.y(first));
    for (; spans.places[i] <= run.turns[last].last; i++) {
      const next = spans.places.at(i + 1);
      const until = next === undefined ? view.y(run.turns.length - 1) + 8 : view.y(run.turnOf[next]);
      // A period of less than half a pixel is merged into the next one.
      if (until - y < 0.5 && next !== undefined) continue;
      this.drawBand(x, y, Math.min(until, view.heightPx + 20), spans.values[i]);
      y = until;
    }
  }

  /** Draws a period in which a server's state doesn't change. */
  private drawBand(x: number, from: number, to: number, state: ObservedState): void {
    const { view } = this;
    const half = view.lanePx / 2 - 3;
    if (state.isPaused || state.isCut) {
      pen.fillStyle = colours.shade;
      pen.fillRect(x - half, from, 2 * half, to - from);
      const bars = state.isPaused ? PAUSED : CUT_OFF;
      pen.strokeStyle = colours.faint;
      pen.lineWidth = bars.widthPx;
      pen.setLineDash(bars.dash);
      for (const side of bars.sides) line(x + side * half, from, x + side * half, to);
      pen.setLineDash([]);
    }
    if (!state.isUp) {
      pen.fillStyle = this.hatching();
      // A server without a term hasn't started yet, so it isn't drawn as down.
      if (state.term.value !== undefined) pen.fillRect(x - half, from, 2 * half, to - from);
      return;
    }
    const role = state.role.value ?? "follower";
    const bandPx = BAND_PX[role];
    pen.strokeStyle = colourOfTerm(state.term.value);
    pen.fillStyle = pen.strokeStyle;
    if (role === "leader") pen.fillRect(x - bandPx, from, 2 * bandPx, to - from);
    else if (role === "follower") pen.fillRect(x - bandPx / 2, from, bandPx, to - from);
    else this.drawStripes(x, bandPx, from, to);
  }

  /** Draws a candidate's band as an outline with horizontal stripes. */
  private drawStripes(x: number, bandPx: number, from: number, to: number): void {
    pen.lineWidth = 1.5;
    pen.strokeRect(x - bandPx, from, 2 * bandPx, to - from);
    pen.beginPath();
    const start = Math.max(0, from);
    for (let y = start - ((start - from) % 5); y < Math.min(to, this.view.heightPx); y += 5) {
      pen.moveTo(x - bandPx, y);
      pen.lineTo(x + bandPx, y);
    }
    pen.stroke();
  }

  private hatching(): CanvasPattern | string {
    if (this.hatchPalette !== colours) {
      const tile = document.createElement("canvas");
      tile.height = 8;
      tile.width = 8;
      const tilePen = tile.getContext("2d")!;
      tilePen.strokeStyle = colours.faint;
      tilePen.globalAlpha = 0.5;
      for (const shift of [-8, 0, 8]) line(shift, 8, shift + 8, 0, tilePen);
      this.hatch = pen.createPattern(tile, "repeat");
      this.hatchPalette = colours;
    }
    return this.hatch ?? colours.shade;
  }

  /**
   * Draws a clerk's operation as a bar on its lane. A stall (a delayed thread) has a `column`, and is drawn beside the
   * lane. The bar is dashed if it never ends.
   */
  private drawOperation({ node, fromTurn, toTurn, isOpen, column }: TimelineSpan): void {
    const { view } = this;
    const x = view.x(node);
    const from = view.y(fromTurn);
    const to = view.y(toTurn);
    if (x === undefined || to < -20 || from > view.heightPx + 20) return;
    const top = Math.max(from, -10);
    const height = Math.max(2, Math.min(to, view.heightPx + 10) - top);
    const [left, bandPx] = column === undefined ? [x - 6, 12] : [x - 12 - 10 * column, 7];
    pen.fillStyle = column === undefined ? colours.panel : colours.focus;
    pen.strokeStyle = colours.ink;
    pen.lineWidth = 1.5;
    if (isOpen) pen.setLineDash([4, 3]);
    pen.fillRect(left, top, bandPx, height);
    pen.strokeRect(left, top, bandPx, height);
    pen.setLineDash([]);
  }

  /**
   * Labels the running operations whose start is out of view. The labels go at the top edge, stacked if they collide.
   */
  private labelEarlierOperations(space: FreeSpace): void {
    const { view, run } = this;
    if (view.rowPx < READABLE_PX) return;
    const earlier = run.operations.filter(({ fromTurn, toTurn }) => view.y(fromTurn) < 0 && view.y(toTurn) > 30);
    pen.font = SMALL_FONT;
    pen.strokeStyle = colours.faint;
    pen.lineWidth = 1;
    for (const { node, label } of earlier.sort((a, b) => a.node - b.node)) {
      const x = view.x(node);
      const text = fitText(label, OPERATION_PX);
      if (x === undefined || text === "") continue;
      const width = pen.measureText(text).width + 8;
      const left = view.clampToView(x, x - width / 2, width);
      const box = space.claim(...[3, 22, 41].map((y) => ({ x: left, y, width, height: 16 })));
      if (box === undefined) continue;
      drawLabelBox(text, box, colours.ink, colours.panel);
      pen.strokeRect(box.x, box.y, width, box.height);
    }
  }

  /** Draws a line between the lanes of two groups. */
  private drawGroupBorders(): void {
    const { view } = this;
    pen.strokeStyle = colours.faint;
    pen.lineWidth = 1;
    for (const { nodes } of view.sections.slice(1)) {
      const x = Math.round(view.x(nodes[0])! - view.lanePx / 2) + 0.5;
      line(x, 0, x, view.heightPx);
    }
  }

  /** Draws the time column. */
  private drawTimeColumn(): void {
    const { view, run } = this;
    pen.fillStyle = colours.paper;
    pen.fillRect(4, 0, GUTTER_PX - 10, view.heightPx);
    pen.textAlign = "right";
    let lastY = -100;
    let lastUs = -1;
    const turns = view.shownInView();
    const step = Math.max(1, Math.floor(turns.length / 2_000));
    for (let i = 0; i < turns.length; i += step) {
      const turn = turns[i];
      const { atUs } = run.turns[turn];
      const y = view.y(turn);
      if (atUs === lastUs || y - lastY < 16) continue;
      pen.fillStyle = colours.faint;
      pen.font = FONT;
      pen.fillText((atUs / 1_000_000).toFixed(4), GUTTER_PX - 14, y);
      lastY = y;
      lastUs = atUs;
    }
    pen.textAlign = "left";
  }
}
