/**
 * Names the page (a student's HTML grade report) that `raftlab upload` attaches in Canvas or Moodle, such as
 * `raftlab-87.5-points-1a2b3c4d.html`. The name is also the record of that upload: it has the points and the page's
 * hash.
 *
 * So the platform alone shows what was sent, and whether a person has since changed the points. A record on our side
 * could disagree with it after a crash, and would be missing on a colleague's machine.
 */
import { sha256 } from "../base/platform/sha256";

const PAGE_NAME = /^raftlab-([\d.]+)-points-[0-9a-f]{8}\.html$/;

export function pageName(points: number, html: string): string {
  return `raftlab-${points}-points-${sha256([html]).slice(0, 8)}.html`;
}

export function isPageName(name: string): boolean {
  return PAGE_NAME.test(name);
}

/** Returns the points that were uploaded with the newest of these pages. */
export function uploadedPoints(pages: readonly string[]): number | undefined {
  const [, points] = PAGE_NAME.exec(pages.at(-1) ?? "") ?? [];
  return points === undefined ? undefined : Number(points);
}
