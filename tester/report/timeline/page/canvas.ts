/** Constants and helpers for drawing on the timeline's canvas. */
import { abridge, shownLine } from "../../../base/index";
import { hueOf, type Palette } from "../../cluster-view/colours";
import type { Box } from "../../cluster-view/free-space";

export const FONT = "12px system-ui, sans-serif";
export const SMALL_FONT = "11px system-ui, sans-serif";
/** Below this row height, the timeline draws no text. */
export const READABLE_PX = 13;
/** A label may be this wide even if it then covers other lanes. */
export const LABEL_PX = 190;

export function line(pen: CanvasRenderingContext2D, x1: number, y1: number, x2: number, y2: number): void {
  pen.beginPath();
  pen.moveTo(x1, y1);
  pen.lineTo(x2, y2);
  pen.stroke();
}

/** Fills a box, and centers a text in it. */
export function plate(pen: CanvasRenderingContext2D, text: string, box: Box, ink: string, ground: string): void {
  const { x, y, width, height } = box;
  pen.fillStyle = ground;
  pen.fillRect(x, y, width, height);
  pen.fillStyle = ink;
  pen.fillText(text, x + (width - pen.measureText(text).width) / 2, y + height / 2);
}

export function colourOfTerm({ terms }: Palette, term: number | undefined): string {
  return terms[hueOf(term)];
}

/** Returns the text on one line, shortened to `widthPx`, or "" if not even its first word fits. */
export function fitting(pen: CanvasRenderingContext2D, text: string, widthPx: number): string {
  const fitted = abridge(shownLine(text.slice(0, widthPx)), (form) => pen.measureText(form).width <= widthPx);
  return fitted === "…" ? "" : fitted;
}
