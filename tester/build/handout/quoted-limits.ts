/**
 * Keeps the limits that the students' pages quote, such as the time to elect a leader, in sync with the course's
 * raftlab.config.ts. A page marks each with its setting's name: `5 s<!-- leaderWithinMs -->`. The mark comes last,
 * because Markdown reads a line that starts with a comment as HTML.
 */
import type { Bounds } from "../../settings";

const MARKED = /\d[\d.,]*(\s+m?s)?<!-- (\w+) -->/g;

/** Writes these limits before their marks, in the unit that the page uses there. */
export function withBounds(text: string, bounds: Bounds, { keepsMarks = false } = {}): string {
  return text.replace(MARKED, (whole, unit: string | undefined, name: string) => {
    if (!Object.hasOwn(bounds, name)) return whole;
    const { is } = bounds[name as keyof Bounds];
    const number = unit?.trim() === "s" ? is / 1_000 : is;
    return `${number.toLocaleString("en-US")}${unit ?? ""}${keepsMarks ? `<!-- ${name} -->` : ""}`;
  });
}
