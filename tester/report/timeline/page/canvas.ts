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

/** Sets the style of the lines and outlines that are drawn next. */
export function setStroke(colour: string, widthPx = 1, dash: readonly number[] = []): void {
  pen.strokeStyle = colour;
  pen.lineWidth = widthPx;
  pen.setLineDash(dash);
}

export function line(x1: number, y1: number, x2: number, y2: number, context = pen): void {
  context.beginPath();
  context.moveTo(x1, y1);
  context.lineTo(x2, y2);
  context.stroke();
}

export function fillRect(
  colour: string | CanvasPattern,
  x: number,
  y: number,
  width: number,
  height: number,
  context = pen,
): void {
  context.fillStyle = colour;
  context.fillRect(x, y, width, height);
}

/** Writes a text in the pen's font. */
export function write(colour: string, text: string, x: number, y: number, context = pen): void {
  context.fillStyle = colour;
  context.fillText(text, x, y);
}

/** Measures a text in the pen's font. */
export function widthOf(text: string): number {
  return pen.measureText(text).width;
}

/** Returns at most `count` of the items, evenly spread, so that a crowded view stays quick to draw. */
export function sample<T>(items: ArrayLike<T>, count: number): T[] {
  const step = Math.ceil(items.length / count);
  return Array.from(items).filter((_, i) => i % step === 0);
}

/** Fills a box, and centers a text in it. */
export function drawLabelBox(
  text: string,
  { x, y, width, height }: Box,
  textColour: string,
  backgroundColour = colours.paper,
): void {
  fillRect(backgroundColour, x, y, width, height);
  write(textColour, text, x + (width - widthOf(text)) / 2, y + height / 2);
}

export function colourOfTerm(term: number | undefined): string {
  return colours.terms[hueOf(term)];
}

/** Returns the text on one line, shortened to `widthPx`, or "" if not even its first word fits. */
export function fitText(text: string, widthPx: number): string {
  const fitted = abridge(shownLine(text.slice(0, widthPx)), (form) => widthOf(form) <= widthPx);
  return fitted === "…" ? "" : fitted;
}
