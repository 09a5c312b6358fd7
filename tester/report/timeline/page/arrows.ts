import type { Palette } from "../../cluster-view/colours";
import { fitting, LABEL_PX, line } from "./canvas";
import { isSameMessage, type Choice } from "./choice";
import type { Flight, Run } from "./run";
import { GUTTER_PX, type View } from "./view";

/** The maximum number of messages to draw. If more are in view, they are sampled evenly. */
const MOST = 2_500;
/** Below this row height, arrows have no labels or arrowheads. */
const WORDS_PX = 15;

/** An arrow on the canvas. */
export interface Line {
  x1: number;
  y1: number;
  x2: number;
  y2: number;
}

/** Draws messages as arrows between lanes. Requests are solid, replies are dashed, and a lost message ends in a cross. */
export class Arrows {
  constructor(
    private readonly run: Run,
    private readonly view: View,
    private readonly pen: CanvasRenderingContext2D,
  ) {}

  draw(colours: Palette, { call: chosen }: Choice): void {
    const { pen, view } = this;
    const { first, last } = view.turnsInView();
    const visible = this.run
      .flightsIn(first, last)
      .filter((flight) => flight.from !== flight.to && view.isVisible(flight));
    const step = Math.ceil(visible.length / MOST);
    const isReadable = view.rowPx >= WORDS_PX;
    pen.globalAlpha = isReadable ? 1 : Math.max(0.12, Math.min(0.7, view.rowPx / WORDS_PX));
    const drawn = visible.filter((_, i) => i % step === 0);
    for (const flight of drawn) this.arrow(flight, isSameMessage(flight, chosen), isReadable, colours);
    pen.globalAlpha = 1;
    if (!isReadable) return;
    // Many messages may still be in flight at the end, and their labels would all be in the last row.
    const labeled = drawn.filter((each) => each.end !== undefined || isSameMessage(each, chosen) || this.isBad(each));
    for (const flight of labeled) this.label(flight, colours);
  }

  /** Whether sending this message is the cause of the failure, or the violation. */
  private isBad({ sent }: Flight): boolean {
    return this.run.steps.some(
      ({ kind, mark }) => mark.n === sent && (kind === "cause" || kind === "suspect" || kind === "violation"),
    );
  }

  /** Returns a message's line, or undefined if it is out of view. */
  lineOf(flight: Flight): Line | undefined {
    const { view } = this;
    const [x1, x2] = [view.x(flight.from), view.x(flight.to)];
    if (x1 === undefined || x2 === undefined) return undefined;
    const [y1, y2] = [view.y(flight.fromTurn), view.y(flight.toTurn)];
    if (Math.max(y1, y2) < 0 || Math.min(y1, y2) > view.heightPx) return undefined;
    // A message that is lost or still in flight stops short of the receiver's lane.
    const isOnItsWay = flight.end === undefined && !this.isBad(flight);
    const part = flight.lost === "lost" || flight.lost === "cut" || isOnItsWay ? 0.8 : 1;
    const side = Math.sign(x2 - x1) * 10;
    return { x1: x1 + side, y1, x2: x1 + (x2 - x1) * part - (part === 1 ? side : 0), y2 };
  }

  private arrow(flight: Flight, isChosen: boolean, isReadable: boolean, colours: Palette): void {
    const { pen } = this;
    const at = this.lineOf(flight);
    if (at === undefined) return;
    const isBad = this.isBad(flight);
    const usual = flight.lost === undefined ? colours.faint : colours.line;
    pen.strokeStyle = pen.fillStyle = isChosen ? colours.focus : isBad ? colours.bad : usual;
    pen.lineWidth = isChosen || isBad ? 2.5 : flight.part === "request" ? 1.2 : 1;
    pen.setLineDash(flight.part === "reply" ? [5, 3] : []);
    line(pen, at.x1, at.y1, at.x2, at.y2);
    pen.setLineDash([]);
    if (!isReadable) return;
    if (flight.lost !== undefined) this.cross(at, isChosen ? colours.focus : colours.faint);
    else if (flight.end !== undefined || isBad) this.head(at);
  }

  private head({ x1, y1, x2, y2 }: Line): void {
    const { pen } = this;
    const angle = Math.atan2(y2 - y1, x2 - x1);
    pen.save();
    pen.translate(x2, y2);
    pen.rotate(angle);
    pen.beginPath();
    pen.moveTo(0, 0);
    pen.lineTo(-9, -4);
    pen.lineTo(-9, 4);
    pen.fill();
    pen.restore();
  }

  private cross({ x2, y2 }: Line, colour: string): void {
    const { pen } = this;
    pen.strokeStyle = colour;
    pen.lineWidth = 1.2;
    pen.beginPath();
    pen.moveTo(x2 - 5, y2 - 5);
    pen.lineTo(x2 + 5, y2 + 5);
    pen.moveTo(x2 - 5, y2 + 5);
    pen.lineTo(x2 + 5, y2 - 5);
    pen.stroke();
  }

  /** Draws a message's label near the receiver, where each message has its own row. */
  private label(flight: Flight, colours: Palette): void {
    const { pen } = this;
    const at = this.lineOf(flight);
    if (at === undefined) return;
    const { x1, y1, x2, y2 } = at;
    const { lost, copy } = flight;
    const label = this.run.label(flight);
    const text = (lost === undefined ? label : `${label} ${lost}`) + (copy === 0 ? "" : " (copy)");
    // A label may be longer than its arrow, because the upper half of the row is otherwise empty.
    const room = Math.max(LABEL_PX, Math.abs(x2 - x1) - 22);
    pen.font = "11px system-ui, sans-serif";
    const shown = fitting(pen, text, room);
    if (shown === "") return;
    const wide = pen.measureText(shown).width;
    const isRightward = x2 > x1;
    const middle = this.view.keptInView(x2, x2 - wide / 2 + (isRightward ? -1 : 1) * (14 + wide / 2), wide) + wide / 2;
    const slope = (y2 - y1) / (x2 - x1);
    // The label goes above the line, in the upper half of the receiver's row. The lower half is for the receiver's notes.
    const y = Math.max(y2 + Math.min(0, slope * (middle - x2)) - 7, y2 - 12);
    pen.fillStyle = colours.paper;
    pen.fillRect(Math.max(GUTTER_PX, middle - wide / 2 - 2), y - 6, wide + 4, 12);
    pen.fillStyle = lost === undefined ? colours.ink : colours.faint;
    pen.fillText(shown, middle - wide / 2, y);
  }
}
