/**
 * Formats a code frame for the terminal: an excerpt of consecutive lines from one function of the student's code. One
 * line may be marked with carets, a note and the values that it read. A `Site` says which line that is; its `within` is
 * the enclosing function.
 *
 * A line is a line of source code, and a row is a row of the terminal. The marker is the row of carets.
 */
import { codeFrameColumns } from "@babel/code-frame";
import { line, shownLine, type Shown } from "../base/text/shown";
import { brief } from "../engine/trace/brief";
import { languageOfFile } from "../submission/languages";
import { cutExcerpt, type ExcerptLine } from "./excerpt";
import { renderListing } from "./listing-frame";
import { escapeCode, escapeRow, pathIn, wrapRow } from "./source-lines";
import { columnsOf } from "./terminal/wrap";
import type { Paint } from "./terminal/paint";
import { clipToRows } from "./terminal/rows";
import type { Site } from "../explain/locate/site";

/** The maximum height of a frame, including its heading. */
const FRAME_ROWS = 20;
/** In fewer rows than this, a shortened listing says too little. */
const LISTING_ROWS_MIN = 8;
/** Limits on the values under the marked line: their number, and their distance from the gutter. */
const VALUES_MAX = 6;
const VALUES_INDENT = 10;
/** A long line of code is never cut if it is this close to the marked one. */
const WRAPPED_REACH = 2;
/** A comment or a print isn't worth a second row. */
const COMMENT_OR_PRINT = /^\s*(\/\/|[\w.]*(print|debug|log)\w*\(.*["`])/i;
/**
 * The fraction of a frame's other lines that come before the marked one. It is smaller if the marked line enters a
 * block, because the block's body then matters. It is larger (`ofWindow`) if the code that matters ends at the marked
 * line.
 */
const SHARE_ABOVE = { usually: 0.6, ofBlock: 0.3, ofWindow: 0.85 };

interface FrameOptions {
  /** The submission's folder, as the user typed it. */
  impl: string;
  width: number;
  paint: Paint;
}

function describeSite({ line: number, within, when }: Site, path: Shown): Shown {
  const name = within.name === undefined ? "" : line`, in ${shownLine(within.name)}`;
  return line`${path}:${number}${name}, ${shownLine(when)}`;
}

function renderHeading(site: Site, { impl, width }: FrameOptions): Shown[] {
  const [whole, short] = [pathIn(impl, site.file), shownLine(site.file)].map(
    (path) => line`  ${describeSite(site, path)}`,
  );
  return clipToRows([columnsOf(whole) > width ? short : whole], 2, width);
}

function shareAbove({ source, line: marked, isTrue, endsWindow }: Site): number {
  if (endsWindow) return SHARE_ABOVE.ofWindow;
  // The marked line enters a block if it is a condition that was true, or a `select`.
  return (isTrue ?? /^\s*select \{/.test(source[marked - 1])) ? SHARE_ABOVE.ofBlock : SHARE_ABOVE.usually;
}

/**
 * Returns the lines that fit into a frame, and the rows that show them: at most `rows` rows of at most `width` columns,
 * or none if even the marked line doesn't fit.
 */
export function fitCodeFrame(
  site: Site,
  options: FrameOptions,
  rows = FRAME_ROWS,
): { lines: ExcerptLine[]; rows: Shown[] } {
  const heading = renderHeading(site, options);
  const room = Math.min(rows, FRAME_ROWS) - heading.length;
  const { file, listing } = site;
  const least = listing && room < LISTING_ROWS_MIN ? listing.length : 1;
  // More lines are better. Among frames with the same lines, the one that may spend extra rows on them is better.
  for (let count = Math.min(room, listing?.length ?? room); count >= least; count--)
    for (const isRoomy of [true, false]) {
      const lines = cutExcerpt(site, count, shareAbove(site));
      const layout = { ...options, file, isRoomy };
      const body = listing ? renderListing(lines, layout) : renderRows(site, lines, layout);
      if (body.length <= room) return { lines, rows: [...heading, ...body] };
    }
  return { lines: [], rows: [] };
}

/**
 * Returns where the marker starts and ends in an escaped line. It covers the site's column if there is one, or else the
 * line's condition if the note is about that, or else the whole line.
 */
function findMarkerSpan(
  text: string,
  { file, source, line: marked, column, isOfCondition }: Site,
): [start: number, end: number] {
  if (column !== undefined) {
    const start = Math.min(
      shownLine(source[marked - 1].slice(0, column - 1).replaceAll("\t", "  ")).length,
      text.length - 1,
    );
    return [start, start + 1];
  }
  const conditionSpan = isOfCondition ? languageOfFile(file)?.syntax.conditionIn(text) : undefined;
  if (conditionSpan !== undefined) return conditionSpan;
  const opening = isOfCondition ? /^[\s}]*(else )?(if|while) ?\((?=.)/.exec(text) : null;
  if (opening === null) return [text.search(/\S/), text.length];
  // Find the parenthesis that closes the condition.
  let end = opening[0].length;
  for (let depth = 0; end < text.length && (depth > 0 || text[end] !== ")"); end++)
    depth += Number(text[end] === "(") - Number(text[end] === ")");
  return [opening[0].length, end];
}

/** Wraps the long lines. Unless it `isRoomy`, it cuts those that are far from the marked one instead. */
function renderRows(
  site: Site,
  lines: readonly ExcerptLine[],
  { width, paint, isRoomy }: FrameOptions & { isRoomy: boolean },
): Shown[] {
  const first = lines[0].line;
  const reach = isRoomy ? Infinity : WRAPPED_REACH;
  const texts = lines.map(({ text }) => escapeCode(text));
  const indent = Math.min(...texts.filter(Boolean).map((text) => text.search(/\S/)));
  const markedIndex = site.line - first;
  const [start, end] = findMarkerSpan(texts[markedIndex], site).map((offset) => ({
    line: site.line,
    column: offset - indent,
  }));
  const code = texts.map((text) => text.slice(indent)).join("\n");
  const excerpt = { startLine: first, linesAbove: markedIndex, linesBelow: lines.length - 1 - markedIndex };
  const rows = codeFrameColumns(code, { start, end }, excerpt)
    .split("\n")
    .map((row) => `  ${row}`);
  // Take out Babel's row of carets, so that `rows` and `texts` have the same indices.
  const [marker] = rows.splice(markedIndex + 1, 1);
  const escapeAndCut = (row: string): Shown => escapeRow(row, width);
  return rows.flatMap((row, i) => {
    const isWrapped = i === markedIndex || (Math.abs(i - markedIndex) <= reach && !COMMENT_OR_PRINT.test(texts[i]));
    const pieces = isWrapped ? wrapRow(row, width) : [row];
    if (i !== markedIndex) return pieces.map(escapeAndCut);
    const carets = pieces.length > 1 ? markerUnder(pieces) : marker;
    // The run has no evidence against this line, so show its values without the carets and Babel's ">".
    if (site.isUnmarked) {
      const values = valueRows(carets, site, width).map(escapeAndCut).map(paint.faint);
      return [...pieces.with(0, pieces[0].replace(">", " ")).map(escapeAndCut), ...values];
    }
    const under = annotate(carets, site, width);
    return [...pieces.map(escapeAndCut).map(paint.strong), ...under.map(escapeAndCut).map(paint.bad)];
  });
}

/** Columns mean nothing in a wrapped line, so its marker spans the whole line. */
function markerUnder(pieces: readonly string[]): string {
  const [margin] = /^[^|]*\| */.exec(pieces[0])!;
  return margin.replace(/[^|]/g, " ").padEnd(Math.max(...pieces.map(columnsOf)), "^");
}

function valueTexts({ values = [] }: Site): string[] {
  return values.slice(0, VALUES_MAX).map(({ text, value }) => shownLine(`${text} = ${value}`.replaceAll("\t", "  ")));
}

/** Returns a row with as many values as fit, or none if the line read none. Without a marker, the note comes first. */
function valueRows(marker: string, site: Site, width: number): string[] {
  const texts = [...(site.isUnmarked && site.note ? [site.note] : []), ...valueTexts(site)];
  const margin = marker.slice(0, Math.min(marker.indexOf("^"), marker.indexOf("|") + VALUES_INDENT));
  const lead = site.isUnmarked ? `${margin}  // ` : margin;
  const rows = texts.map((_, i) => lead + texts.slice(0, i + 1).join(", "));
  return [rows.findLast((row) => columnsOf(row) <= width) ?? rows.slice(0, 1).map((row) => brief(row, width))].flat();
}

/** Returns the marker with its note and the values. Values that don't fit beside the marker get a row of their own. */
function annotate(marker: string, site: Site, width: number): string[] {
  const { note } = site;
  const values = valueTexts(site).join(", ");
  const whole = `${marker} ${note === undefined ? "" : `${note}: `}${values}`;
  if (values !== "" && columnsOf(whole) <= width) return [whole];
  return [
    note === undefined ? marker.slice(0, width) : addNote(marker, note, width),
    ...valueRows(marker, site, width),
  ];
}

/**
 * Puts the note after the marker, which shrinks to make room. If that isn't enough, the note goes before the marker.
 */
function addNote(marker: string, note: string, width: number): string {
  const start = marker.indexOf("^");
  const room = width - note.length - 1;
  if (start < room) return `${marker.slice(0, room)} ${note}`;
  return `${marker.slice(0, Math.max(marker.indexOf("|") + 2, start - note.length - 1))}${note} ${marker.slice(start)}`;
}
