/** A line of the submission that ran in an event. The terminal and the pages show lists of them. */

export interface SourceLine {
  /** Relative to the submission's folder. */
  file: string;
  /** Counts from 1. */
  line: number;
}

export interface RanLine extends SourceLine {
  /** The source text, including its indentation. */
  text: string;
  /** The outcome of the line's condition. It is "both" if the condition ran several times with different outcomes. */
  outcome?: "true" | "false" | "both" | undefined;
  /** Set if this outcome is among the rarest in the run. */
  rare?: true | undefined;
  /** The enclosing function: its first line, and its name if it has one. */
  within: { line: number; name?: string | undefined };
  /** Set if the line is the first line of its function, or continues a statement from an earlier line. */
  part?: "head" | "continuation" | undefined;
}

/** A line that ran for one task of a service, such as a request's handler, with the values that it read. */
export interface HitLine extends RanLine {
  values: { text: string; value: string }[];
  /** The number of the run's turns that ran the line, and with the same outcome if it is a condition. */
  turns: number;
  /** Whether it is a condition that was never true in the whole run. */
  isIdle: boolean;
}

/** Formats a line without its folder: `raft.ts:141`. */
export function formatPlace({ file, line }: SourceLine): string {
  return `${file.replace(/.*\//, "")}:${line}`;
}

export function isSameFunction(a: RanLine, b: RanLine | undefined): boolean {
  return a.file === b?.file && a.within.line === b.within.line;
}

const OUTCOMES = { true: "true", false: "false", both: "sometimes true, sometimes false" };

/** Gives an outcome only if the line starts with its condition, so that it is clear what was true. */
export function conditionNote(
  { text, outcome }: Pick<RanLine, "text" | "outcome">,
  opening = "this was ",
): string | undefined {
  if (outcome === undefined || !/^[\s}]*(else )?(if|while|for(?! ?(await )?\()(?!.*;))\b/.test(text)) return undefined;
  // If the condition continues below, the part on this line may have had the other outcome.
  const isOpen = text.split("(").length > text.split(")").length || /(&&|\|\|)\s*(\/\/.*)?$/.test(text);
  return `${isOpen ? "the whole condition was " : opening}${OUTCOMES[outcome]}`;
}

/** Like {@link conditionNote}, but just `true` in place of `this was true`. */
export function briefConditionNote(line: Pick<RanLine, "text" | "outcome">): string | undefined {
  return conditionNote(line, "");
}
