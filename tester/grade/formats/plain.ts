import { line, shownLine, shownLines, type Shown } from "../../base/text/shown";

/** A text that stands in a format on one line. */
export function oneLine(text: string): Shown {
  return shownLine(text.trim());
}

/** At most `max` characters, and said so where it is less than all. */
export function cut(text: Shown, max: number): Shown {
  if (text.length <= max) return text;
  // Not between the halves of a pair.
  const kept = text.slice(0, max).replace(/[\uD800-\uDBFF]$/, "");
  return line`${shownLines(kept)}\n… ${text.length - kept.length} more characters`;
}
