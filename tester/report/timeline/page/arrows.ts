import type { Palette } from "../../cluster-view/colours";
import type { FreeSpace } from "../../cluster-view/free-space";
import { fitting, LABEL_PX, line, plate, SMALL_FONT } from "./canvas";
import { isSameMessage, type Choice } from "./choice";
import type { Flight, Run } from "./run";
import type { View } from "./view";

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
    const isReadable = view.rowPx >= WORDS_PX;
    pen.globalAlpha = isReadable ? 1 : Math.max(0.12, Math.min(0.7, view.rowPx / WORDS_PX));
    for (const flight of this.inView()) this.arrow(flight, isSameMessage(flight, chosen), isReadable, colours);
    pen.globalAlpha = 1;
  }

  /** Draws the labels for which there is room, starting with the selected message and those that are part of the failure. */
  labels(colours: Palette, { call: chosen }: Choice, space: FreeSpace): void {
    if (this.view.rowPx < WORDS_PX) return;
    const flights = this.inView();
    const important = flights.filter((flight) => isSameMessage(flight, chosen) || this.isBad(flight));
    // Many messages may still be in flight at the end, and their labels would all be in the last row.
    const others = flights.filter((flight) => flight.end !== undefined && !important.includes(flight));
    for (const flight of [...important, ...others]) this.label(flight, colours, space);
  }

  private inView(): Flight[] {
    const { run, view } = this;
    const { first, last } = view.turnsInView();
    const visible = run.flightsIn(first, last).filter((flight) => flight.from !== flight.to && view.isVisible(flight));
    const step = Math.ceil(visible.length / MOST);
    return visible.filter((_, i) => i % step === 0);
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
  private label(flight: Flight, colours: Palette, space: FreeSpace): void {
    const { pen } = this;
    const at = this.lineOf(flight);
    if (at === undefined) return;
    const { x1, x2, y2 } = at;
    const { lost, copy } = flight;
    const label = this.run.label(flight);
    const text = (lost === undefined ? label : `${label} ${lost}`) + (copy === 0 ? "" : " (copy)");
    // A label may be longer than its arrow, because the upper half of the row is otherwise empty.
    const room = Math.max(LABEL_PX, Math.abs(x2 - x1) - 22);
    pen.font = SMALL_FONT;
    const shown = fitting(pen, text, room);
    if (shown === "") return;
    const width = pen.measureText(shown).width + 4;
    const x = this.view.keptInView(x2, x2 > x1 ? x2 - 12 - width : x2 + 12, width);
    // The lower half of a row is for the receiver's notes. A message that is still in flight uses the margin below the last row.
    const box = space.claim({ x, y: flight.end === undefined ? y2 + 17 : y2 - 18, width, height: 12 });
    if (box !== undefined) plate(pen, shown, box, lost === undefined ? colours.ink : colours.faint, colours.paper);
  }
}
