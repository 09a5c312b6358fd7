/**
 * Formats a listing for the terminal: the lines of the student's code that ran for one request, with the values that
 * they read. Unlike a code frame, which quotes consecutive lines and marks one, it skips lines and marks none.
 */
import { line as text, type Shown } from "../base/text/shown";
import { briefConditionNote, isSameFunction } from "../explain/replay/ran-line";
import type { ExcerptLine } from "./excerpt";
import { escapeCode, escapeRow, hangingIndentOf, wrapRow } from "./source-lines";
import type { Paint } from "./terminal/paint";
import { columnsOf } from "./terminal/wrap";

const COMPARISON = / ([<>]=?|[!=]==?) /;
const LOOKUP = /\.get\(|\w\[/;
const MARGIN = "    ";

interface Layout {
  /** The file in the heading. The lines of any other file get a heading of their own. */
  file: string;
  width: number;
  paint: Paint;
  /** Whether a comparison gets a second row if none of its values fits beside it. */
  isRoomy: boolean;
}

/**
 * Returns a line's code without the indentation that its function's lines share. If the function's first line (its
 * "head") isn't listed, two spaces remain, so that the lines still look like a body.
 */
function dedent(line: ExcerptLine, all: readonly ExcerptLine[]): string {
  const sameFunction = all.filter((each) => isSameFunction(each, line));
  const outermost = Math.min(...sameFunction.map((each) => escapeCode(each.text).search(/\S/)));
  return escapeCode(line.text).slice(sameFunction[0].part === "head" ? outermost : Math.max(0, outermost - 2));
}

/**
 * Wraps a line, and appends its condition's outcome and the values that fit. It adds those values to `printedValues`,
 * so that later lines don't repeat them.
 */
function lineRows(
  line: ExcerptLine,
  gutter: string,
  code: string,
  printedValues: Set<string>,
  { width, paint, isRoomy }: Layout,
): Shown[] {
  const rows = wrapRow(gutter + code, width);
  const fits = (notes: readonly string[]): boolean => columnsOf(`${rows.at(-1)}  // ${notes.join(", ")}`) <= width;
  const outcome = briefConditionNote(line);
  const notes = outcome === undefined ? [] : [outcome];
  const values = (line.values ?? [])
    .map((read) => `${read.text} = ${read.value}`)
    .filter((value) => !printedValues.has(value));
  // A lookup that decides a condition is often the whole mistake.
  const isDecisiveLookup = outcome !== undefined && LOOKUP.test(code);
  // These notes get a row of their own if they don't fit beside the code: the outcome, and up to two values of a
  // comparison.
  const requiredNotes = [
    ...notes,
    ...((isRoomy || isDecisiveLookup) && COMPARISON.test(code) ? values.slice(0, 2) : []),
  ];
  if (requiredNotes.length > 0 && !fits(requiredNotes))
    rows.push(gutter.replace(/\d/g, " ").padEnd(hangingIndentOf(rows[0], width) - 2));
  for (const value of values) {
    if (!fits([...notes, value])) continue;
    notes.push(value);
    printedValues.add(value);
  }
  const safe = rows.map((row) => escapeRow(row, width));
  if (notes.length === 0) return safe;
  const comment = escapeRow(`  // ${notes.join(", ")}`, width - columnsOf(safe.at(-1)!));
  return safe.with(-1, text`${safe.at(-1)!}${paint.faint(comment)}`);
}

export function renderListing(lines: readonly ExcerptLine[], layout: Layout): Shown[] {
  const digits = Math.max(...lines.map(({ line }) => `${line}`.length));
  const printedValues = new Set<string>();
  return lines.flatMap((line, i) => {
    const isInNewFile = line.file !== (lines[i - 1]?.file ?? layout.file);
    const heading = isInNewFile ? [escapeRow(`${MARGIN}in ${line.file}:`, layout.width)] : [];
    const gutter = `${MARGIN}${`${line.line}`.padStart(digits)} | `;
    return [...heading, ...lineRows(line, gutter, dedent(line, lines), printedValues, layout)];
  });
}
