/** Cuts an excerpt of the student's code around one line, for the terminal's frame and the pages' alike. */
import type { Site } from "../explain/locate/site";

export interface Excerpt {
  /** The number of the first line. */
  first: number;
  texts: string[];
}

/**
 * Returns at most `count` consecutive lines of the site's function. `shareAbove` of the others come before the marked
 * line, unless the function begins or ends too soon for that.
 */
export function cutExcerpt({ source, line, within }: Site, count: number, shareAbove: number): Excerpt {
  const preferredFirst = line - Math.round((count - 1) * shareAbove);
  const first = Math.max(within.first, Math.min(preferredFirst, within.last - count + 1));
  return { first, texts: source.slice(first - 1, Math.min(within.last, first + count - 1)) };
}
