/** Turns a stored grade, or the lack of any work, into what `raftlab upload` sends: points, a page and a comment. */
import type { History } from "../grade/changes/history";
import { changeNotice } from "../grade/pages/feedback/change-notice";
import { standalonePage } from "../grade/pages/standalone-page";
import { pageNameOf, type Grade } from "../grade/result";
import { scalePoints, sheetLines, sheetOf } from "../grade/sheet";
import { todayIn } from "../grade/time/zone";
import { renderDocument } from "../report/markup";
import { pageName } from "./page-name";
import type { Mark } from "./service";

/** What all marks of a graded folder have in common. */
export interface Grading {
  out: string;
  /** The assignment's, on the platform. */
  maximum: number;
  /** Whether the course has a late penalty. */
  isFinal: boolean;
  changes: History["lastChanges"];
}

/** The stored page's notice compares two gradings, and she may never have been sent the first. */
const STORED_NOTICE = /<p id="change".*?<\/p>\n/s;

const PENALTY_NOTICE = `<p class="card">Your work was late. The gradebook deducts its own penalty from these points.</p>\n`;
const NOTHING_HANDED_IN =
  "Your deadline has passed, and nothing was handed in. If your instructor accepts work later, its grade replaces this one.";

function withNotice(page: string, notice: string): string {
  const title = page.indexOf('<div class="title">');
  const end = page.indexOf("</div>\n", title) + "</div>\n".length;
  return page.slice(0, end) + notice + page.slice(end);
}

/** @param isPenalized whether the platform's own late penalty applies to her */
export function markFor(grade: Grade, isPenalized: boolean, { out, maximum, isFinal, changes }: Grading): Mark {
  const sheet = sheetOf(grade);
  const points = scalePoints(sheet, maximum);
  const penalty = isPenalized && !isFinal ? PENALTY_NOTICE : "";
  const read = (seenPoints = points): string => {
    const page = withNotice(standalonePage(out, pageNameOf(grade)).replace(STORED_NOTICE, ""), penalty);
    if (seenPoints === points) return page;
    // The causes of the last change are hers only if it began at the points that she saw.
    const last = changes.find(({ submission }) => submission === pageNameOf(grade));
    const { before = NaN, on = todayIn(undefined) } = last ?? {};
    const isLast = scalePoints({ ...sheet, earned: before, share: before / sheet.points }, maximum) === seenPoints;
    const change = { who: "", before: seenPoints, after: points, inputs: isLast ? last!.inputs : [], notes: [], on };
    return withNotice(page, `${changeNotice(change)}\n`);
  };
  const isAdjusted = (grade.adjustments ?? []).length > 0;
  const scaled = points === sheet.earned ? [] : [`In this gradebook: ${points} of ${maximum} points`];
  const comment = [...sheetLines(grade, sheet), ...scaled, "Download the attached page to see why."].join("\n");
  return { points, isFinal, page: { name: pageName({ points, maximum, isAdjusted }, read()), read }, comment };
}

export function markForMissingWork({ maximum, isFinal }: Grading): Mark {
  const title = `0 of ${maximum} points`;
  const style = ":root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif; padding: 1rem; }\n";
  const html = renderDocument({ title, style, body: `<h1>${title}</h1>\n<p>${NOTHING_HANDED_IN}</p>` });
  const page = { name: pageName({ points: 0, maximum, isAdjusted: false }, html), read: () => html };
  return { points: 0, isFinal, page, comment: NOTHING_HANDED_IN };
}
