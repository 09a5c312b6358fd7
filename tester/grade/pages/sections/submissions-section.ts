/** The class report's table of submissions, and its list of the totals that the instructor adjusted. */
import { unique } from "../../../base/lists";
import { displayStatusOf } from "../../hand-graded";
import { escape, isolate, table } from "../../../report/markup";
import { statusOf } from "../../formats/grades-csv";
import { TEAM_SEPARATOR } from "../../submission-names";
import { hasTotal, isLabGraded, noGradeWords, pageNameOf, type Grade, type LabGrade } from "../../result";
import { nameLink, visibleName, section, faint } from "../markup";
import type { Student } from "../../student";
import { hasAllPoints, sheetOf } from "../../sheet";
import { cell, headCells, numberCell, scrollable, sortHead, tableRow } from "./section";
import { describeAdjustment } from "../../../score/corrections";
import { plainSpellingsOf } from "../../../base/text/plain-spellings";
import { labelOf } from "../../students/match/match";
import { recipientsOf, splitByMember } from "../../students/own-grade";

/** Students without a submission get a row too, so that the search finds everybody. */
export function submissionsSection(
  stored: readonly Grade[],
  absent: readonly Student[],
  waiting: readonly Student[],
): string {
  const grades = splitByMember(stored);
  const labs = grades[0].labs.map(({ lab, points }) => ({ title: lab, most: points }));
  const columns = [{ title: "total", most: sheetOf(grades[0]).points }, ...labs];
  const heads = columns.map(({ title, most }) => sortHead(title, "number", `of ${most}`));
  const hasSections = grades.some(({ students = [] }) => students.some(({ section }) => section !== ""));
  const hasLate = grades.some(({ lateness }) => lateness !== undefined);
  const extraCells = [...(hasSections ? [sectionCell] : []), ...(hasLate ? [lateCell] : [])];
  const extraHeads = [
    ...(hasSections ? [sortHead("section", "")] : []),
    ...(hasLate ? [sortHead("days late", "number")] : []),
  ];
  const others = [
    ...absent.map((student) => ({ student, kind: "no submission" })),
    ...waiting.map((student) => ({ student, kind: "waiting" })),
  ];
  const kinds = [...grades.map(kindsOf), ...others.map(({ kind }) => [kind])];
  const controls = `<div class="controls">
<label>Name, id or login <input type="search" id="filter-name" autocomplete="off" spellcheck="false"></label>
<label>Show <select id="filter-status">${filterOptions(kinds)}</select></label>
<span id="filter-count" class="faint" aria-live="polite"></span>
</div>`;
  const head = [sortHead("name", "", "", "ascending"), ...heads, sortHead("status", ""), ...extraHeads].join("");
  const rows = table('class="sortable lines" id="submissions-table"', head, [
    ...grades.map((grade) => rowOf(grade, extraCells)),
    ...others.map(({ student, kind }) => emptyRow(student, kind, columns.length, extraCells.length)),
  ]);
  return section("submissions", "Points per submission", controls, scrollable("Submissions", rows));
}

function filterOptions(kindsOfRows: readonly string[][]): string {
  const kinds = kindsOfRows.flatMap((own) => ["all", ...own]);
  return [...Map.groupBy(kinds, String)]
    .map(([kind, same]) => `<option value="${kind}">${kind} (${same.length})</option>`)
    .join("");
}

/** Returns the filter options that match a submission. */
function kindsOf(grade: Grade): string[] {
  const isPartlyRun = grade.labs.some(({ status }) => status === "not-run");
  return [
    hasTotal(grade) ? statusOf(grade) : noGradeWords(grade),
    ...(hasAllPoints(grade) && hasTotal(grade) && !grade.isForNobody ? ["full points"] : []),
    ...(isPartlyRun ? ["labs not run"] : []),
    ...remarksOn(grade),
  ];
}

function remarksOn({ lateness, adjustments, isForNobody }: Grade): string[] {
  return [lateness && "late", adjustments && "adjusted", isForNobody && "for nobody"].flatMap((each) => each ?? []);
}

/** Returns everything by which the search finds a submission, in lowercase and without accents. */
function searchTextOf({
  submission,
  students = [],
  submitters = [],
}: Pick<Grade, "submission" | "students" | "submitters">): string {
  const people = [...students, ...submitters].flatMap(({ name, id, login }) => [name, id, login]);
  const texts = [visibleName(submission), ...people, ...students.flatMap(({ aliases = [] }) => aliases)];
  return unique(texts.flatMap(plainSpellingsOf)).join(" ");
}

/** Returns the students' names from the roster, which may differ from the submission's name. */
function studentsOf(grade: Grade): string {
  return (recipientsOf(grade) ?? []).map(({ name }) => name).join(TEAM_SEPARATOR);
}

function sectionCell({ students = [] }: Grade): string {
  return cell(escape(unique(students.map(({ section }) => section)).join(", ")));
}

function lateCell({ lateness }: Grade): string {
  return lateness === undefined ? numberCell(0, "") : numberCell(lateness.days ?? 1, String(lateness.days ?? "late"));
}

function rowOf(grade: Grade, extraCells: readonly ((grade: Grade) => string)[]): string {
  const kinds = kindsOf(grade);
  const { earned } = sheetOf(grade);
  const total = hasTotal(grade)
    ? numberCell(earned, hasAllPoints(grade) ? `<b>${earned}</b> ✓` : String(earned))
    : numberCell(-1, "?");
  const student = studentsOf(grade);
  const name = `<td class="name" data-value="${escape(`${visibleName(grade.submission)} ${student}`.trim())}">${nameLink(grade.submission, pageNameOf(grade))}${student === "" ? "" : ` ${faint(student)}`}</td>`;
  return `<tr data-kinds="${kinds.join(",")}" data-search="${escape(searchTextOf(grade))}">${name}${total}${grade.labs.map(labCell).join("")}<td>${[kinds[0], ...remarksOn(grade)].join(", ")}</td>${extraCells.map((cellOf) => cellOf(grade)).join("")}</tr>`;
}

/** @param numbers the columns before the status @param extras those after it */
function emptyRow(student: Student, kind: string, numbers: number, extras: number): string {
  const search = escape(searchTextOf({ submission: "", students: [student] }));
  const cells = [
    cell(isolate(labelOf(student)), "name"),
    numberCell(-1, "").repeat(numbers),
    cell(kind),
    cell("").repeat(extras),
  ];
  return `<tr data-kinds="${kind}" data-search="${search}">${cells.join("")}</tr>`;
}

function labCell(lab: LabGrade): string {
  if (!isLabGraded(lab)) return numberCell(-1, "?", lab.because ?? "A test has no verdict.");
  if (lab.status === "graded") return numberCell(lab.earned, String(lab.earned));
  const word = displayStatusOf(lab).replace("-", " ");
  return numberCell(0, faint(word), lab.because);
}

const HEAD = headCells(["submission", "before", "after", "why"], ["before", "after"]);

export function adjustmentsSection(grades: readonly Grade[]): string {
  const rows = splitByMember(grades)
    .filter(({ adjustments }) => adjustments !== undefined)
    .map(adjustmentRow);
  if (rows.length === 0) return "";
  return section("adjustments", "Adjustments", scrollable("Adjustments", table('class="lines"', HEAD, rows)));
}

function adjustmentRow(grade: Grade): string {
  const totals = [{ ...grade, adjustments: [] }, grade].map((each) =>
    cell(hasTotal(each) ? sheetOf(each).earned : "?", "number"),
  );
  const why = grade.adjustments!.map((each) => isolate(describeAdjustment(each))).join("<br>");
  const member = grade.member ? ` ${faint(labelOf(grade.member))}` : "";
  return tableRow(
    cell(nameLink(grade.submission, pageNameOf(grade)) + member, "name"),
    ...totals,
    cell(why, "because"),
  );
}
