/** Draws the messages of the full timeline, a sequence diagram on a canvas with one lane for each node. */
import type { FreeSpace } from "../../cluster-view/free-space";
import type { DrawnMessage } from "../../cluster-view/messages";
import { colours, fitText, LABEL_PX, line, pen, drawLabelBox, SMALL_FONT } from "./canvas";
import type { TimelineSelection, PageRun } from "./run";
import type { Segment, View } from "./view";

/** The maximum number of messages to draw. If more are in view, they are sampled evenly. */
const MESSAGES_MAX = 2_500;
/** Below this row height, arrows have no labels or arrowheads. */
const LABELED_ROW_MIN_PX = 15;

/**
 * Draws messages as arrows between lanes. Requests are solid, replies are dashed, and a lost message ends in a cross.
 */
export class Arrows {
  constructor(
    private readonly run: PageRun,
    private readonly view: View,
  ) {}

  draw({ message: selected }: TimelineSelection): void {
    const { view } = this;
    const isReadable = view.rowPx >= LABELED_ROW_MIN_PX;
    pen.globalAlpha = isReadable ? 1 : Math.max(0.12, Math.min(0.7, view.rowPx / LABELED_ROW_MIN_PX));
    // A request and its duplicates share the event that sent them, and are selected together.
    for (const message of this.inView()) this.drawArrow(message, message.sent === selected?.sent, isReadable);
    pen.globalAlpha = 1;
  }

  /**
   * Draws the labels for which there is room, starting with the selected message and those that are part of the
   * failure.
   */
  drawLabels({ message: selected }: TimelineSelection, space: FreeSpace): void {
    if (this.view.rowPx < LABELED_ROW_MIN_PX) return;
    const messages = this.inView();
    const important = messages.filter((message) => message.sent === selected?.sent || this.isBad(message));
    // Don't label messages that are still in flight when the run ends. There may be many, all crowded into the last
    // row.
    const others = messages.filter((message) => message.end !== undefined && !important.includes(message));
    for (const message of [...important, ...others]) this.drawLabel(message, space);
  }

  private inView(): DrawnMessage[] {
    const visible = this.view.messagesInView();
    const step = Math.ceil(visible.length / MESSAGES_MAX);
    return visible.filter((_, i) => i % step === 0);
  }

  /** Whether the sending of this message is the failure's cause (known or suspected) or is the violation itself. */
  private isBad({ sent }: DrawnMessage): boolean {
    return this.run.steps.some(({ kind, place }) => place === sent && kind !== "event");
  }

  /** Returns a message's line, or undefined if it is out of view. */
  private lineOf(message: DrawnMessage): Segment | undefined {
    const { view } = this;
    const whole = view.segmentOf(message);
    if (whole === undefined) return undefined;
    const { x1, y1, x2, y2 } = whole;
    if (Math.max(y1, y2) < 0 || Math.min(y1, y2) > view.heightPx) return undefined;
    // A message that is lost or still in flight stops short of the receiver's lane.
    const isOnItsWay = message.end === undefined && !this.isBad(message);
    const fraction = message.lost === "lost" || message.lost === "cut" || isOnItsWay ? 0.8 : 1;
    const side = Math.sign(x2 - x1) * 10;
    return { x1: x1 + side, y1, x2: x1 + (x2 - x1) * fraction - (fraction === 1 ? side : 0), y2 };
  }

  private drawArrow(message: DrawnMessage, isSelected: boolean, isReadable: boolean): void {
    const segment = this.lineOf(message);
    if (segment === undefined) return;
    const isBad = this.isBad(message);
    const usual = message.lost === undefined ? colours.faint : colours.line;
    pen.fillStyle = isSelected ? colours.focus : isBad ? colours.bad : usual;
    pen.strokeStyle = pen.fillStyle;
    pen.lineWidth = isSelected || isBad ? 2.5 : message.part === "request" ? 1.2 : 1;
    pen.setLineDash(message.part === "reply" ? [5, 3] : []);
    line(segment.x1, segment.y1, segment.x2, segment.y2);
    pen.setLineDash([]);
    if (!isReadable) return;
    if (message.lost !== undefined) this.drawCross(segment, isSelected ? colours.focus : colours.faint);
    else if (message.end !== undefined || isBad) this.drawHead(segment);
  }

  private drawHead({ x1, y1, x2, y2 }: Segment): void {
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

  private drawCross({ x2, y2 }: Segment, colour: string): void {
    pen.strokeStyle = colour;
    pen.lineWidth = 1.2;
    line(x2 - 5, y2 - 5, x2 + 5, y2 + 5);
    line(x2 - 5, y2 + 5, x2 + 5, y2 - 5);
  }

  /** Draws a message's label near the receiver. Each delivery has its own row, so labels collide less often there. */
  private drawLabel(message: DrawnMessage, space: FreeSpace): void {
    const segment = this.lineOf(message);
    if (segment === undefined) return;
    const { x1, x2, y2 } = segment;
    const { lost, copy } = message;
    const label = this.run.label(message);
    const text = (lost === undefined ? label : `${label} ${lost}`) + (copy === 0 ? "" : " (copy)");
    // A label may be longer than its arrow, because lanes can be narrow.
    const room = Math.max(LABEL_PX, Math.abs(x2 - x1) - 22);
    pen.font = SMALL_FONT;
    const visibleText = fitText(text, room);
    if (visibleText === "") return;
    const width = pen.measureText(visibleText).width + 4;
    const x = this.view.clampToView(x2, x2 > x1 ? x2 - 12 - width : x2 + 12, width);
    // Put the label above the arrowhead, to leave room for the receiver's notes. If the message never ends, put it
    // below the last row.
    const box = space.claim({ x, y: message.end === undefined ? y2 + 17 : y2 - 19, width, height: 13 });
    if (box !== undefined)
      drawLabelBox(visibleText, box, lost === undefined ? colours.ink : colours.faint, colours.paper);
  }
}
