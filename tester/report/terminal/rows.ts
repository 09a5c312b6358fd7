/**
 * Counts the terminal rows that text needs, and divides the available rows among the parts of a report.
 *
 * Except in watch mode, the layout ignores the terminal's height, so that a log and a screen read the same.
 */
import { joinShown, line, type Shown } from "../../base/text/shown";
import { sumBy } from "../../base/sum";
import { columnsOf, cutTo, fitToWidth } from "./wrap";

/** The most rows that a lab part's report may use, unless it shows a failure. */
export const SCREEN_ROWS = 36;
/** The most rows for all output of a command that fails. A terminal of 24 rows needs one more for the prompt. */
export const FAILURE_ROWS = 23;
const COPYABLE_ROWS_MAX = 3;

/** Counts rows, including the extra rows that the terminal uses to wrap a long line such as a command. */
export function countRows(texts: readonly Shown[], width: number): number {
  const lines = texts.flatMap((text) => text.split("\n"));
  return sumBy(lines, (each) => Math.max(1, Math.ceil(columnsOf(each) / width)));
}

/** Whether a line with a command or a path is short enough to show. We never wrap it, because users copy it. */
export function isCopyable(text: Shown, width: number): boolean {
  return countRows([text], width) <= COPYABLE_ROWS_MAX;
}

/** Wraps the texts to `width` and returns at most `rows` lines, ending in an ellipsis if anything is cut off. */
export function clipToRows(texts: readonly Shown[], rows: number, width: number): Shown[] {
  const lines = texts.flatMap((text) => fitToWidth(text, width).split("\n") as Shown[]);
  if (lines.length <= rows || rows < 1) return lines.slice(0, Math.max(0, rows));
  return [...lines.slice(0, rows - 1), cutTo(line`${lines[rows - 1]} …`, width)];
}

/** A part of a report: a function that returns as much of the part as fits in the given number of rows. */
export type ReportPart = (rows: number) => readonly Shown[];

/** Returns a part that shows the longest version that fits. The versions must be ordered from shortest to longest. */
function longestPart(versions: readonly (readonly Shown[])[], width: number): ReportPart {
  return (rows) => {
    let longest: Shown[] = [];
    for (const texts of versions) {
      const lines = clipToRows(texts, Infinity, width);
      if (lines.length > rows) break;
      longest = lines;
    }
    return longest;
  };
}

/** Returns a part that shows all of the texts, or none. */
export function wholePart(texts: readonly Shown[], width: number): ReportPart {
  return longestPart([texts], width);
}

/** Returns a part that shows as many of the first texts as fit whole. */
export function leadingPart(texts: readonly Shown[], width: number): ReportPart {
  return longestPart(
    texts.map((_, i) => texts.slice(0, i + 1)),
    width,
  );
}

/**
 * Returns a part that joins the texts into a paragraph, and ends it after the last sentence that fits.
 *
 * @param divisible how many of the first texts may lose their later sentences. The others are whole or absent.
 */
export function sentencesPart(texts: readonly Shown[], width: number, divisible = texts.length): ReportPart {
  const sentences = texts
    .map((text, i) => (i === 0 ? text : text.trimStart()))
    .flatMap((text, i) => (i < divisible ? text.split(/(?<=\.) (?=[A-Z])/) : text)) as Shown[];
  return longestPart(
    sentences.map((_, i) => [joinShown(sentences.slice(0, i + 1), " ")]),
    width,
  );
}

/**
 * Returns the lines of each part, in at most `rows` rows.
 *
 * @param claims the parts in order of priority, each with a row limit. A part may appear again later with a higher
 *   limit.
 */
export function shareRows<Name extends string>(
  parts: Readonly<Record<Name, ReportPart>>,
  claims: readonly (readonly [Name, number])[],
  rows: number,
  width: number,
): Map<Name, readonly Shown[]> {
  const allotted = new Map<Name, readonly Shown[]>(Object.keys(parts).map((name) => [name as Name, []]));
  for (const [name, maxRows] of claims) {
    const others = [...allotted].flatMap(([other, lines]) => (other === name ? [] : lines));
    const room = Math.min(maxRows, rows - countRows(others, width));
    if (room <= countRows(allotted.get(name)!, width)) continue;
    const lines = parts[name](room);
    if (countRows(lines, width) <= room) allotted.set(name, lines);
  }
  return allotted;
}
