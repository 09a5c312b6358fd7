/** Draws the messages of the full timeline as arrows between lanes. */
import type { FreeSpace } from "../../cluster-view/free-space";
import type { DrawnMessage } from "../../cluster-view/messages";
import { isBad } from "../timeline-data";
import { colours, drawLabelBox, fitText, LABEL_PX, line, pen, sample, setStroke, SMALL_FONT, widthOf } from "./canvas";
import type { TimelineSelection } from "./run";
import type { Segment, View } from "./view";

const MESSAGES_MAX = 2_500;
/** Below this row height, arrows have no labels or arrowheads. */
const LABELED_ROW_MIN_PX = 15;

interface Arrow extends Segment {
  message: DrawnMessage;
  isSelected: boolean;
  /** Whether the sending of the message is the failure's cause (known or suspected), or the violation itself. */
  isBlamed: boolean;
}

/** Requests are solid, replies are dashed, and a lost message ends in a cross. */
export function drawArrows(view: View, selection: TimelineSelection): void {
  const isReadable = view.rowPx >= LABELED_ROW_MIN_PX;
  pen.globalAlpha = isReadable ? 1 : Math.max(0.12, Math.min(0.7, view.rowPx / LABELED_ROW_MIN_PX));
  for (const arrow of arrowsInView(view, selection)) {
    drawShaft(arrow);
    if (!isReadable) continue;
    if (arrow.message.lost !== undefined) drawCross(arrow);
    else if (arrow.message.end !== undefined || arrow.isBlamed) drawHead(arrow);
  }
  pen.globalAlpha = 1;
}

/** Draws the labels for which there is room, starting with those of the selected and the blamed messages. */
export function labelArrows(view: View, selection: TimelineSelection, space: FreeSpace): void {
  if (view.rowPx < LABELED_ROW_MIN_PX) return;
  const arrows = arrowsInView(view, selection);
  const important = arrows.filter(({ isSelected, isBlamed }) => isSelected || isBlamed);
  // Don't label messages that are still in flight when the run ends. There may be many, all crowded into the last row.
  const ended = arrows.filter(({ message }) => message.end !== undefined);
  for (const arrow of new Set([...important, ...ended])) drawLabel(view, arrow, space);
}

function arrowsInView(view: View, selection: TimelineSelection): Arrow[] {
  return sample(view.messagesInView(), MESSAGES_MAX).flatMap((message) => {
    const segment = view.segmentOf(message);
    if (segment === undefined) return [];
    const { x1, y1, x2, y2 } = segment;
    if (Math.max(y1, y2) < 0 || Math.min(y1, y2) > view.heightPx) return [];
    const { sent, end, lost } = message;
    // A request and its duplicates share the event that sent them, and are selected together.
    const isSelected = sent === selection.message?.sent;
    const isBlamed = view.run.steps.some((step) => step.place === sent && isBad(step));
    // A message that is lost or still in flight stops short of the receiver's lane.
    const stopsShort = lost === "lost" || lost === "cut" || (end === undefined && !isBlamed);
    const gap = Math.sign(x2 - x1) * 10;
    return { message, isSelected, isBlamed, x1: x1 + gap, y1, x2: stopsShort ? x1 + (x2 - x1) * 0.8 : x2 - gap, y2 };
  });
}

function drawShaft({ message: { lost, part }, isSelected, isBlamed, x1, y1, x2, y2 }: Arrow): void {
  const usual = lost === undefined ? colours.faint : colours.line;
  const colour = isSelected ? colours.focus : isBlamed ? colours.bad : usual;
  setStroke(colour, isSelected || isBlamed ? 2.5 : part === "request" ? 1.2 : 1, part === "reply" ? [5, 3] : []);
  line(x1, y1, x2, y2);
}

const HEAD = new Path2D("M0 0L-9 -4V4z");

/** The head has the color of the shaft, which was drawn last. */
function drawHead({ x1, y1, x2, y2 }: Segment): void {
  pen.save();
  pen.fillStyle = pen.strokeStyle;
  pen.translate(x2, y2);
  pen.rotate(Math.atan2(y2 - y1, x2 - x1));
  pen.fill(HEAD);
  pen.restore();
}

function drawCross({ x2, y2, isSelected }: Arrow): void {
  setStroke(isSelected ? colours.focus : colours.faint, 1.2);
  line(x2 - 5, y2 - 5, x2 + 5, y2 + 5);
  line(x2 - 5, y2 + 5, x2 + 5, y2 - 5);
}

/** Draws a message's label near the receiver. Each delivery has its own row, so labels collide less often there. */
function drawLabel(view: View, { message, x1, x2, y2 }: Arrow, space: FreeSpace): void {
  const { lost, copy, end } = message;
  const label = [view.run.label(message), lost, copy > 0 && "(copy)"].filter(Boolean).join(" ");
  pen.font = SMALL_FONT;
  // A label may be longer than its arrow, because lanes can be narrow.
  const text = fitText(label, Math.max(LABEL_PX, Math.abs(x2 - x1) - 22));
  if (text === "") return;
  const width = widthOf(text) + 4;
  const x = view.clampToView(x2, x2 > x1 ? x2 - 12 - width : x2 + 12, width);
  // Put the label above the arrowhead, to leave room for the receiver's notes. If the message never ends, put it below
  // the last row.
  const box = space.claim({ x, y: end === undefined ? y2 + 17 : y2 - 19, width, height: 13 });
  if (box !== undefined) drawLabelBox(text, box, lost === undefined ? colours.ink : colours.faint);
}
