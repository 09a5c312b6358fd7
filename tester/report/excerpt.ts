/** Chooses the lines of the student's code that a frame shows, for the terminal and the pages alike. */
import type { Site } from "../explain/locate/site";
import { isSameFunction, type HitLine, type RanLine } from "../explain/replay/ran-line";

const JUMP = /\b(return|continue|break|case)\b/;

/**
 * Keeps the `count` lines that ran in the fewest turns, in their order, and the first line of each of their functions.
 * Among equally rare lines, a condition comes first, then a jump, and then the later line. A condition that was never
 * true comes last. The rarest lines are the most specific to the request.
 */
function rarestLines(lines: readonly HitLine[], count: number): HitLine[] {
  const decisiveness = ({ outcome, text }: HitLine) => 2 * Number(outcome !== undefined) + Number(JUMP.test(text));
  const body = lines.filter(({ part }) => part !== "head").reverse();
  const rarest = body
    .sort((a, b) => Number(a.isIdle) - Number(b.isIdle) || a.turns - b.turns || decisiveness(b) - decisiveness(a))
    .slice(0, count);
  return lines.filter((line) =>
    line.part === "head" ? rarest.some((each) => isSameFunction(each, line)) : rarest.includes(line),
  );
}

/** Only the lines of a listing have values and outcomes. */
export type ExcerptLine = RanLine & Partial<HitLine>;

/**
 * Returns at most `count` consecutive lines of the site's function. `shareAbove` of the others come before the marked
 * line, unless the function begins or ends too soon for that.
 *
 * If the site has a listing (the lines that ran for one request), returns its rarest lines instead.
 */
export function cutExcerpt(
  { file, source, line, within, listing }: Site,
  count: number,
  shareAbove: number,
): ExcerptLine[] {
  if (listing !== undefined) return rarestLines(listing, count);
  const preferredFirst = line - Math.round((count - 1) * shareAbove);
  const first = Math.max(within.first, Math.min(preferredFirst, within.last - count + 1));
  const texts = source.slice(first - 1, Math.min(within.last, first + count - 1));
  return texts.map((text, i) => ({ file, line: first + i, text, within: { line: within.first } }));
}
