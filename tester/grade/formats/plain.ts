import { line, shownLine, shownLines, type Shown } from "../../base/text/shown";

/** Converts text to a single trimmed, printable line. */
export function oneLine(text: string): Shown {
  return shownLine(text.trim());
}

/** Truncates text to `max` characters, and appends the number of characters removed. */
export function cut(text: Shown, max: number): Shown {
  if (text.length <= max) return text;
  // Don't split a surrogate pair.
  const kept = text.slice(0, max).replace(/[\uD800-\uDBFF]$/, "");
  return line`${shownLines(kept)}\n… ${text.length - kept.length} more characters`;
}
