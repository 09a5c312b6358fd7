/**
 * Formats a listing for the terminal: the lines of the student's code that ran for one request, with the values that
 * they read. Unlike a code frame, which quotes consecutive lines and marks one, it skips lines and marks none.
 */
import { cutShown, line as text, shownLine, type Shown } from "../base/text/shown";
import { briefConditionNote, isSameFunction, type StepLine } from "../explain/replay/ran-line";
import { rarestLines } from "../explain/replay/rarest-lines";
import { CODE_MAX } from "./source-lines";
import type { Paint } from "./terminal/paint";
import { columnsOf, cutTo, wrapLine } from "./terminal/wrap";

/** In fewer rows than this, a shortened listing says too little. */
const ROWS_MIN = 8;
const COMPARISON = / ([<>]=?|[!=]==?) /;
const LOOKUP = /\.get\(|\w\[/;
const MARGIN = "    ";

interface Layout {
  /** The file in the heading. The lines of any other file get a heading of their own. */
  file: string;
  width: number;
  paint: Paint;
  /** Whether a comparison gets a second row if none of its values fits beside it. */
  allowsExtraRow?: boolean;
}

function codeOf(line: StepLine): string {
  return cutShown(shownLine(line.text.replaceAll("\t", "  ").trimEnd()), CODE_MAX);
}

/**
 * Returns a line's code without the indentation that its function's lines share. If the function's first line (its
 * "head") isn't listed, two spaces remain, so that the lines still look like a body.
 */
function dedent(line: StepLine, all: readonly StepLine[]): string {
  const sameFunction = all.filter((each) => isSameFunction(each, line));
  const outermost = Math.min(...sameFunction.map((each) => codeOf(each).search(/\S/)));
  return codeOf(line).slice(sameFunction[0].part === "head" ? outermost : Math.max(0, outermost - 2));
}

/**
 * Wraps a line, and appends its condition's outcome and the values that fit. It adds those values to `printedValues`,
 * so that later lines don't repeat them.
 */
function lineRows(
  line: StepLine,
  gutter: string,
  code: string,
  printedValues: Set<string>,
  { width, paint, allowsExtraRow }: Layout,
): Shown[] {
  const blank = gutter.replace(/\d/g, " ");
  const hanging = Math.min(gutter.length + code.search(/\S/) + 4, Math.floor(width / 2));
  const rows = wrapLine(gutter + code, width, hanging).map((row, i) =>
    i === 0 ? row : blank + row.slice(blank.length),
  );
  const fits = (notes: readonly string[]): boolean => columnsOf(`${rows.at(-1)}  // ${notes.join(", ")}`) <= width;
  const outcome = briefConditionNote(line);
  const notes = outcome === undefined ? [] : [outcome];
  const values = line.values.map((read) => `${read.text} = ${read.value}`).filter((value) => !printedValues.has(value));
  // A lookup that decides a condition is often the whole mistake.
  const isDecisiveLookup = outcome !== undefined && LOOKUP.test(code);
  // These notes get a row of their own if they don't fit beside the code: the outcome, and up to two values of a
  // comparison.
  const requiredNotes = [
    ...notes,
    ...((allowsExtraRow || isDecisiveLookup) && COMPARISON.test(code) ? values.slice(0, 2) : []),
  ];
  if (requiredNotes.length > 0 && !fits(requiredNotes)) rows.push(blank.padEnd(hanging - 2));
  for (const value of values) {
    if (!fits([...notes, value])) continue;
    notes.push(value);
    printedValues.add(value);
  }
  // Wrapping may create text that CI reads as a command. Escaping that widens the row, so cut it again.
  const safe = rows.map((row) => cutTo(shownLine(row), width));
  if (notes.length === 0) return safe;
  const comment = cutTo(shownLine(`  // ${notes.join(", ")}`), width - columnsOf(safe.at(-1)!));
  return safe.with(-1, text`${safe.at(-1)!}${paint.faint(comment)}`);
}

function renderLines(lines: readonly StepLine[], layout: Layout): Shown[] {
  const digits = Math.max(...lines.map(({ line }) => `${line}`.length));
  const printedValues = new Set<string>();
  return lines.flatMap((line, i) => {
    const isInNewFile = line.file !== (lines[i - 1]?.file ?? layout.file);
    const heading = isInNewFile ? [cutTo(shownLine(`${MARGIN}in ${line.file}:`), layout.width)] : [];
    const gutter = `${MARGIN}${`${line.line}`.padStart(digits)} | `;
    return [...heading, ...lineRows(line, gutter, dedent(line, lines), printedValues, layout)];
  });
}

/**
 * Returns at most `rows` rows, or none if too few lines fit. To shorten the listing, it keeps the lines that ran least
 * often in the run.
 */
export function renderListing(lines: readonly StepLine[], layout: Layout, rows: number): Shown[] {
  const minLines = rows < ROWS_MIN ? lines.length : 1;
  for (let count = Math.min(rows, lines.length); count >= minLines; count--)
    for (const allowsExtraRow of [true, false]) {
      const all = renderLines(rarestLines(lines, count), { ...layout, allowsExtraRow });
      if (all.length <= rows) return all;
    }
  return [];
}
