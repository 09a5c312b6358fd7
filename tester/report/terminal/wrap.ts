/** Wraps and truncates text to the width of a terminal. */
import { cutShown, HANGING, paragraph, type Shown } from "../../base/text/shown";

/** Matches printable ASCII and the kit's own signs, which are one column wide. Measuring other text is much slower. */
const PLAIN = /^[ -~§…]*$/;

export function columnsOf(text: string): number {
  if (PLAIN.test(text)) return text.length;
  // oxlint-disable-next-line typescript/no-require-imports -- it takes 40 ms to load, and most lines don't need it
  const { default: stringWidth } = require("string-width") as typeof import("string-width");
  return stringWidth(text);
}

/** Truncates a line to `width` columns, with an ellipsis if anything is cut off. */
export function cutTo(text: Shown, width: number): Shown {
  let max = Math.min(text.length, width);
  while (max > 1 && columnsOf(cutShown(text, max)) > width) max--;
  return cutShown(text, max);
}

const COLUMN_MAX = 16;

/**
 * Wraps text to `width` columns. In a table row, the wrapped part lines up under the table column that it belongs to.
 * It is always indented by at least `HANGING`, so that a submission's text can't pass for a line printed by the kit.
 */
export function fitToWidth(text: Shown, width: number): Shown {
  return paragraph(text.split("\n").flatMap((line) => wrapUnderColumn(line, width) as Shown[]));
}

/** Wraps a line to `width` columns, with a hanging indent of `column`. */
export function wrapHanging(text: Shown, width: number, column: number): Shown {
  return paragraph(wrapLine(text, width, column) as Shown[]);
}

function wrapUnderColumn(line: string, width: number): string[] {
  return wrapLine(line, width, Math.max(HANGING, line.slice(0, COLUMN_MAX).lastIndexOf("  ") + 2));
}

/** Matches an unbreakable piece. A line may break before a space, or after a comma in JSON, but not within `5 ms`. */
const PIECE = / *(?:[^ ,]|(?<=\d) (?=m?s\b)|,(?!["{[]))+,?|,/g;

/**
 * Wraps a line to `width` columns, indenting later lines by `indent`. A word is split only if it is longer than a line.
 */
export function wrapLine(line: string, width: number, indent: number): string[] {
  if (columnsOf(line) <= width) return [line];
  const indentation = " ".repeat(indent);
  const lines = [""];
  const hasRoom = (piece: string): boolean => columnsOf(lines.at(-1)! + piece) <= width;
  for (const word of line.match(PIECE) ?? []) {
    if (hasRoom(word)) lines[lines.length - 1] += word;
    else if (columnsOf(word.trimStart()) <= width - indent) lines.push(indentation + word.trimStart());
    else
      for (const character of word) {
        if (!hasRoom(character)) lines.push(indentation);
        lines[lines.length - 1] += character;
      }
  }
  return lines;
}

/** The default width, used for pipes, files and terminals that don't report their size. */
export const WIDTH = 80;
/** The minimum width. A narrower terminal wraps the lines itself. */
const WIDTH_MIN = 40;

/** Returns a stream's width: the value of COLUMNS if it is set, or else the terminal's width. */
export function terminalWidthOf(stream: { columns?: number }, { COLUMNS }: NodeJS.ProcessEnv): number {
  const columns = Number(COLUMNS) || (stream.columns ?? 0);
  return columns >= 1 ? Math.max(WIDTH_MIN, columns) : WIDTH;
}
