/** Reads the excerpt that any release has stored in a timeline. */
import type { Excerpt } from "../../pages/excerpt";

/**
 * Older versions stored plain text instead of JSON: a line with the cause, followed by the indented frame. The oldest
 * stored only the frame.
 */
export function parseExcerpt(stored: string): Excerpt {
  if (stored.startsWith('{"headline":')) return JSON.parse(stored) as Excerpt;
  const [headline] = /^(\S.*)?/.exec(stored)!;
  return { headline, frameText: stored.slice(headline.length).replace(/^\n/, "") };
}
