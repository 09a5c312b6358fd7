/** The timeline's canvas, its colors, and helpers for drawing on it. */
import { abridge } from "../../../base/text/abridge";
import { shownLine } from "../../../base/text/shown";
import { DARK, hueOf, LIGHT, type Palette } from "../../cluster-view/colours";
import type { Box } from "../../cluster-view/free-space";
import { find } from "../../element";

export const FONT = "12px system-ui, sans-serif";
export const SMALL_FONT = "11px system-ui, sans-serif";
/** Below this row height, the timeline draws no text. */
export const READABLE_PX = 13;
/** A label may be this wide even if it then covers other lanes. */
export const LABEL_PX = 190;

/** The drawing context of the page's timeline canvas. */
export const pen = find<HTMLCanvasElement>("canvas").getContext("2d", { alpha: false })!;

export const DARK_SCHEME = matchMedia("(prefers-color-scheme: dark)");
/** The palette of the reader's color scheme. Call {@link updateColours} before each redraw. */
export let colours: Palette;

export function updateColours(): void {
  colours = DARK_SCHEME.matches ? DARK : LIGHT;
}

export function line(x1: number, y1: number, x2: number, y2: number, context = pen): void {
  context.beginPath();
  context.moveTo(x1, y1);
  context.lineTo(x2, y2);
  context.stroke();
}

/** Fills a box, and centers a text in it. */
export function drawLabelBox(text: string, box: Box, textColour: string, backgroundColour: string): void {
  const { x, y, width, height } = box;
  pen.fillStyle = backgroundColour;
  pen.fillRect(x, y, width, height);
  pen.fillStyle = textColour;
  pen.fillText(text, x + (width - pen.measureText(text).width) / 2, y + height / 2);
}

export function colourOfTerm(term: number | undefined): string {
  return colours.terms[hueOf(term)];
}

/** Returns the text on one line, shortened to `widthPx`, or "" if not even its first word fits. */
export function fitText(text: string, widthPx: number): string {
  const fitted = abridge(shownLine(text.slice(0, widthPx)), (form) => pen.measureText(form).width <= widthPx);
  return fitted === "…" ? "" : fitted;
}
