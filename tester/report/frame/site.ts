/** The place in a submission that a code frame shows. */
import type { Branch, Code } from "../../engine/realm/program";
import { LINE_BREAK } from "../branches/lines-that-ran";
import type { ProbedValue } from "../branches/probed";

export interface Site {
  /** Relative to the submission's folder. */
  file: string;
  /** All lines of the file. */
  source: readonly string[];
  /** The enclosing function. Lines count from 1. */
  within: { name: string | undefined; first: number; last: number };
  /**
   * The marked line. Without a column, the marker covers the whole line, or its condition if the note is about that.
   */
  line: number;
  column?: number | undefined;
  /** The fraction of the frame that should be above the marked line. */
  above: number;
  /** The node and the time: `on S0 at 1.320 s`. */
  when: string;
  /** A fact about the marked line, such as "this was true". */
  note: string;
  isOfCondition?: boolean;
  /** The values that the marked line read. */
  values?: readonly ProbedValue[] | undefined;
}

export type SiteLine = Pick<Site, "file" | "source" | "within" | "line">;

/** Returns the last line with code of each branch, including the branches inside it. */
function lastLines(branches: readonly Branch[]): number[] {
  const lasts = branches.map(({ line, lines, moreLines = [] }) => Math.max(line, ...lines, ...moreLines));
  for (const [i, { within }] of [...branches.entries()].reverse())
    if (within !== undefined) lasts[within] = Math.max(lasts[within], lasts[i]);
  return lasts;
}

/**
 * Finds the innermost named function around a line. Returns undefined if there is no function, or the file may not be
 * quoted.
 */
export function placeAt({ branches = [], texts = {} }: Code, file: string, line: number): SiteLine | undefined {
  if (!Object.hasOwn(texts, file)) return undefined;
  const lasts = lastLines(branches);
  const around = branches
    .map((branch, i) => ({ ...branch, last: lasts[i] }))
    .filter((each) => each.kind === "function" && each.file === file && each.line <= line && line <= each.last);
  const own = around.findLast(({ name }) => name !== undefined) ?? around.at(0);
  if (own === undefined) return undefined;
  const source = texts[file].split(LINE_BREAK);
  const indentOf = (number: number): number => source[number - 1].search(/\S/);
  let { last } = own;
  while (/^\s*[)\]}][\s)\]},;]*$/.test(source[last] ?? "") && indentOf(last + 1) >= indentOf(own.line)) last++;
  return { file, source, line, within: { name: own.name, first: own.line, last } };
}
