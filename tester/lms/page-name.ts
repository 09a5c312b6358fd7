/**
 * Names the page (a student's HTML grade report) that `raftlab upload` attaches in Canvas or Moodle, such as
 * `raftlab-17.5-of-20-points-1a2b3c4d.html`. The name is also the record of that upload: it has the points, whether
 * they were adjusted, and the page's hash. So any machine can tell whether a person has since changed the points.
 */
import { sha256 } from "../base/platform/sha256";

const PAGE_NAME = /^raftlab-([\d.]+)(?:-of-([\d.]+))?-points(-adjusted)?-[0-9a-f]{8}\.html$/;

interface PageRecord {
  points: number;
  /** The assignment's maximum at that time. Older pages lack it. */
  maximum: number | undefined;
  isAdjusted: boolean;
}

export function pageName({ points, maximum, isAdjusted }: PageRecord, html: string): string {
  return `raftlab-${points}-of-${maximum}-points${isAdjusted ? "-adjusted" : ""}-${sha256([html]).slice(0, 8)}.html`;
}

/** Returns undefined for any other file's name. */
export function parsePageName(name = ""): PageRecord | undefined {
  const [, points, maximum, adjusted] = PAGE_NAME.exec(name) ?? [];
  if (points === undefined) return undefined;
  return { points: Number(points), maximum: maximum ? Number(maximum) : undefined, isAdjusted: Boolean(adjusted) };
}

/** Returns a page's points out of the present maximum. */
export function pointsOnPage(name: string | undefined, maximum: number): number | undefined {
  const page = parsePageName(name);
  return page && Number(((page.points * maximum) / (page.maximum ?? maximum)).toFixed(2));
}

/** Whether these are a page's points, as they were sent or as Moodle rescales them for a new maximum. */
export function hasPointsOf(name: string | undefined, points: number | undefined, maximum: number): boolean {
  const page = parsePageName(name);
  if (page === undefined || points === undefined) return false;
  return points === page.points || Math.abs(points - (page.points * maximum) / (page.maximum ?? maximum)) < 1e-4;
}
