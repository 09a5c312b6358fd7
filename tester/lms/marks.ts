/** Turns a stored grade into what `raftlab upload` sends: points, a page and a comment. */
import type { History } from "../grade/changes/history";
import { describeAdjustment } from "../grade/changes/inputs";
import { changeNotice } from "../grade/pages/feedback/change-notice";
import { standalonePage } from "../grade/pages/standalone-page";
import { pageNameOf, type Grade } from "../grade/result";
import { scalePoints, sheetLines, sheetOf, type GradeSheet } from "../grade/sheet";
import { daysInWords } from "../grade/students/timing";
import { todayIn } from "../grade/time/zone";
import { pageName } from "./page-name";
import type { Mark } from "./service";

/** What all marks of a graded folder have in common. */
export interface Grading {
  out: string;
  /** The assignment's, on the platform. */
  maximum: number;
  takesBonus: boolean;
  /** Whether the course has a late penalty. */
  isFinal: boolean;
  changes: History["lastChanges"];
}

/** The stored page's notice compares two gradings, and she may never have been sent the first. */
const STORED_NOTICE = /<p id="change".*?<\/p>\n/s;

const PENALTY_NOTICE = `<p class="card">Your work was late. The gradebook deducts its own penalty from these points.</p>\n`;

function withNotice(page: string, notice: string): string {
  const title = page.indexOf('<div class="title">');
  const end = page.indexOf("</div>\n", title) + "</div>\n".length;
  return page.slice(0, end) + notice + page.slice(end);
}

/** @param isPenalized whether the platform's own late penalty applies to her */
export function markFor(grade: Grade, isPenalized: boolean, grading: Grading): Mark {
  const { out, maximum, takesBonus, isFinal, changes } = grading;
  const sheet = sheetOf(grade);
  const sent = (total: GradeSheet): number => Math.min(scalePoints(total, maximum), takesBonus ? Infinity : maximum);
  const points = sent(sheet);
  const penalty = isPenalized && !isFinal ? PENALTY_NOTICE : "";
  const last = changes.find(({ submission }) => submission === pageNameOf(grade));
  // The causes of the last change are hers only if it began at these points.
  const causesSince = (old: number | undefined): string[] => {
    const { before = NaN, inputs = [] } = last ?? {};
    return sent({ ...sheet, earned: before, share: before / sheet.points }) === old ? inputs : [];
  };
  const read = (seenPoints = points): string => {
    const page = withNotice(standalonePage(out, pageNameOf(grade)).replace(STORED_NOTICE, ""), penalty);
    if (seenPoints === points) return page;
    const on = last?.on ?? todayIn(undefined);
    const change = { who: "", before: seenPoints, after: points, inputs: causesSince(seenPoints), notes: [], on };
    return withNotice(page, `${changeNotice(change, { hasSeen: true })}\n`);
  };
  const explain = (old: number | undefined): string[] =>
    causesSince(old).length > 0 ? causesSince(old) : partsOf(grade);
  const isAdjusted = (grade.adjustments ?? []).length > 0;
  const scaled = points === sheet.earned ? [] : [`In this gradebook: ${points} of ${maximum} points`];
  const comment = [...sheetLines(grade), ...scaled, "Download the attached page to see why."].join("\n");
  const page = { name: pageName({ points, maximum, isAdjusted }, read()), read };
  return { points, isFinal, page, comment, explain };
}

/** Returns what a grade consists of: "tests: 80 of 100", "2 days late", and so on. */
function partsOf({ labs, worth, lateness, adjustments = [], isAbsent }: Grade): string[] {
  const { earned, points } = sheetOf({ labs, worth });
  return [
    isAbsent ? "no submission" : `tests: ${earned} of ${points}`,
    ...(lateness?.percent ? [daysInWords(lateness.days)] : []),
    ...adjustments.map((each) => `adjustment: ${describeAdjustment(each)}`),
  ];
}
