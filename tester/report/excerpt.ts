/** Chooses the lines of the student's code that a frame shows, for the terminal and the pages alike. */
import type { Site } from "../explain/locate/site";
import type { ListedLine, StepLine } from "../explain/replay/ran-line";
import { rarestLines } from "../explain/replay/rarest-lines";

/** Only the lines of a listing have values and outcomes. */
export type ExcerptLine = ListedLine & Partial<StepLine>;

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
