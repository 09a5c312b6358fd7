/** Formats the student's source lines that ran during a finding's events, for the terminal. */
import { aligned, line, padded, shownLine, type Shown } from "../base/text/shown";
import { secondsOf } from "../engine/trace/event";
import type { RanEvent, RanLine } from "./branches/lines-that-ran";
import { depthsOf, functionsOf, isOfFunctions } from "./branches/ran-line";
import { pickLines } from "./branches/pick-lines";
import { rowsOf, textOf, type Row } from "./branches/rows";
import { codeRows, pathIn } from "./source-lines";
import { columnsOf, cutTo } from "./terminal/fitted";
import type { Paint } from "./terminal/paint";

/** The maximum number of rows, including headings. */
export const RAN_LINES_MAX = 22;

/** The maximum indentation level. More deeply nested code isn't indented further. */
const DEPTH_MAX = 2;

interface RanOptions {
  maxLines: number;
  width: number;
  /** The submission's folder, as the user typed it. */
  impl: string;
  paint: Paint;
}

interface Layout extends RanOptions {
  digits: number;
}

/** Returns at most `maxLines` rows of at most `width` columns, or none if there is nothing to show. */
export function ranLines(events: readonly RanEvent[], options: RanOptions): Shown[] {
  const fits = (picked: RanEvent[]): boolean => eventRows(picked, options).length <= options.maxLines;
  return eventRows(pickLines(events, fits), options);
}

function eventRows(picked: readonly RanEvent[], options: RanOptions): Shown[] {
  const digits = Math.max(...picked.flatMap(({ lines }) => lines.map((each) => String(each.line).length)));
  const layout = { ...options, digits };
  const firstRare = picked.find(({ lines }) => lines.some(({ rare }) => rare));
  return picked.flatMap((event) => [
    heading(event, event === firstRare, options),
    ...functionsOf(event.lines).flatMap((lines, i, all) => {
      const { file } = lines[0];
      const isNewFile = i > 0 && all[i - 1][0].file !== file;
      const label = cutTo(line`  and in ${pathOf(file, 10, options)}:`, options.width);
      return [...(isNewFile ? [label] : []), ...functionRows(lines, layout)];
    }),
  ]);
}

/** Returns a file's path, or only its name if the path doesn't fit. `taken` is the number of columns already used in the row. */
function pathOf(file: string, taken: number, { impl, width }: RanOptions): Shown {
  const path = pathIn(impl, file);
  return taken + columnsOf(path) <= width ? path : shownLine(file);
}

function heading({ name, atUs, trigger, lines }: RanEvent, hasLegend: boolean, options: RanOptions): Shown {
  const when = line`${trigger === "boot" ? "as it booted " : ""}at ${secondsOf(atUs)}`;
  const start = line`  ${isOfFunctions(lines) ? "These functions" : "This code"} ran on ${shownLine(name)} ${when}, in `;
  const end = hasLegend ? line` (excerpt; * = rare):` : line` (excerpt):`;
  return cutTo(line`${start}${pathOf(lines[0].file, start.length + end.length, options)}${end}`, options.width);
}

/** Formats the lines of one function. A dash marks its first row, and its name is added to the first row with enough space. */
function functionRows(lines: readonly RanLine[], layout: Layout): Shown[] {
  const { width, paint } = layout;
  const joined = rowsOf(lines, width);
  const depths = depthsOf(joined.map(([first]) => first));
  const rows = joined.flatMap((row, i) => {
    const margin = line`  ${i === 0 ? "-" : " "} ${labelOf(row, Math.min(depths[i], DEPTH_MAX), layout)}`;
    const whole = line`${margin}${shownLine(textOf(row))}`;
    return codeRows(whole, width, margin.length + 2).map((text) => ({ text, isRare: row[0].rare }));
  });
  const { within, part } = lines[0];
  const note = part === "head" || within.name === undefined ? line`` : line`  (in ${shownLine(within.name)})`;
  const named = note === "" ? -1 : rows.findIndex(({ text }) => columnsOf(text + note) <= width);
  return rows.map(({ text, isRare }, i) => {
    return line`${isRare ? paint.strong(text) : text}${i === named ? paint.faint(note) : ""}`;
  });
}

/** Returns the label before the code, such as `128 false*` or `171-173`, plus one space for each level of nesting. */
function labelOf(row: Row, depth: number, { digits }: Layout): Shown {
  const [{ line: first, outcome, rare }] = row;
  const number = aligned(first, digits);
  if (isOfFunctions(row)) return line`${number}  `;
  const more = row.length > 1 ? line`-${row.at(-1)!.line}` : line` ${outcome ?? ""}${rare ? "*" : ""}`;
  return line`${number}${padded(more, " false* ".length + depth)}`;
}
