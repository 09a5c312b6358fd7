/** A line of the submission that ran in an event. The terminal and the pages show lists of them. */
import { IMPORTABLE } from "../../submission/imports";

export interface ListedLine {
  /** Relative to the submission's folder. */
  file: string;
  line: number;
  /** The source text, including its indentation. */
  text: string;
  /** The outcome of the line's condition. It is "both" if the condition ran several times with different outcomes. */
  outcome?: "true" | "false" | "both" | undefined;
  /** Set if this outcome is among the rarest in the run. */
  rare?: true | undefined;
  /** The enclosing function: its first line, and its name if it has one. */
  within: { line: number; name?: string | undefined };
}

export function isSameFunction(a: ListedLine, b: ListedLine | undefined): boolean {
  return a.file === b?.file && a.within.line === b.within.line;
}

export function functionsOf<Line extends ListedLine>(lines: readonly Line[]): Line[][] {
  const starts = lines.filter((each, i) => !isSameFunction(each, lines[i - 1]));
  return starts.map((first) => lines.filter((each) => isSameFunction(each, first)));
}

export function indentOf({ text }: ListedLine): number {
  return text.length - text.trimStart().length;
}

/** Returns the nesting depth of each line: the number of distinct smaller indentations among the lines. */
export function depthsOf(lines: readonly ListedLine[]): number[] {
  const indents = lines.map(indentOf);
  return indents.map((indent) => new Set(indents.filter((other) => other < indent)).size);
}

/** Whether only the first line of each function is known, which is the case for languages other than TypeScript. */
export function isOfFunctions(lines: readonly ListedLine[]): boolean {
  return !IMPORTABLE.test(lines[0].file);
}
