import { line, shownLine, shownLines, type Shown } from "../../base/text/shown";

/** Returns a text as one trimmed, printable line. */
export function oneLine(text: string): Shown {
  return shownLine(text.trim());
}

/** Truncates a text to `max` characters, and adds how many were cut. */
export function cut(text: Shown, max: number): Shown {
  if (text.length <= max) return text;
  // Don't split a surrogate pair.
  const kept = text.slice(0, max).replace(/[\uD800-\uDBFF]$/, "");
  return line`${shownLines(kept)}\n… ${text.length - kept.length} more characters`;
}
