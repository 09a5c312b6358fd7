/** The first section of the class report: the students whose grades changed since the previous grading, and why. */
import { shownLine } from "../../../base/text/shown";
import { escape, isolate, table } from "../../../report/markup";
import type { Change, ChangeList } from "../../changes/change-list";
import { formatCauses, NOTHING_UNUSUAL } from "../../changes/change-text";
import { roundPoints } from "../../../score/round-points";
import { nameMarkup, pageLink, section } from "../markup";
import { cell, headCells, scrollable, tableRow } from "./section";

function differenceCell({ before, after }: Change): string {
  const difference = roundPoints((after ?? NaN) - (before ?? NaN));
  if (!difference) return cell("", "number");
  return difference > 0 ? cell(`↑ ${difference}`, "number up") : cell(`↓ ${-difference}`, "number down");
}

function rowOf(change: Change, { isFirst }: ChangeList): string {
  const { who, submission, before = "none", after = "none" } = change;
  const name =
    submission === undefined ? nameMarkup(who) : `<a href="${escape(pageLink(submission))}">${nameMarkup(who)}</a>`;
  const now = cell(`<b>${after}</b>`, "number");
  const points = isFirst ? [now] : [cell(before, "number faint"), now, differenceCell(change)];
  return tableRow(cell(name, "name"), ...points, cell(isolate(shownLine(formatCauses(change))), "faint because"));
}

const ONLY_EXCEPTIONS = `<p>These students have something unusual. <a href="#submissions">Everybody's points</a> are below.</p>`;

/** @param date the day of the command that made the list */
export function changesSection(list: ChangeList, date?: string): string {
  const { heading, shared, changes, isFirst } = list;
  const sentences = shared.length + changes.length === 0 && isFirst ? [`In this grading, ${NOTHING_UNUSUAL}.`] : shared;
  const title = isFirst ? `${heading}: exceptions` : heading;
  const numbers = isFirst ? ["Points"] : ["Was", "Now", "Change"];
  const rows = changes.map((each) => rowOf(each, list));
  const head = headCells(["Student", ...numbers, "Why"], numbers);
  return section(
    "changes",
    date === undefined ? title : `${title} <small>on ${escape(date)}</small>`,
    ...sentences.map((sentence) => `<p>${escape(shownLine(sentence))}</p>`),
    ...(isFirst && rows.length > 0 ? [ONLY_EXCEPTIONS] : []),
    ...(rows.length === 0 ? [] : [scrollable("Changes", table('class="lines"', head, rows))]),
  );
}
