/**
 * Tables that lay out a sum like an invoice, with the decimal points aligned. The one at the top of a student's page
 * leads from the lab parts' scores to the total.
 */
import { counted } from "../../../base/text/counted";
import { escape, isolate, table } from "../../../report/markup";
import { roundPoints } from "../../../score/round-points";
import type { Certainty } from "../../../score/sheet";
import type { Correction } from "../../../score/corrections";
import { isHandGraded } from "../../hand-graded";
import { noGradeWords, type LabGrade } from "../../result";
import type { GradeSheet, LabSheet } from "../../sheet";
import { labAnchor, labsInWords, weightInWords } from "./words";

export interface SumRow {
  /** `term` is added as it is. `change` is printed with its sign. `sum` is the sum of the rows above it. */
  kind: "term" | "change" | "sum";
  /** Markup. */
  label: string;
  /** Markup for the middle column. A row without it gives that room to its label. */
  detail?: string | undefined;
  /** Undefined if the amount isn't known. */
  points: number | undefined;
  /** True if `points` is only a lower bound. */
  isBound?: boolean;
  /** The most that the row could have. */
  of?: number;
}

/** @param heads the headings of the labels and of the details */
export function sumTable(name: string, heads: readonly [string, string], rows: readonly SumRow[]): string {
  const decimals = Math.max(...rows.map(({ points = 0 }) => String(roundPoints(points)).split(".").at(1)?.length ?? 0));
  const words = heads.map((head) => (head === "" ? "<td></td>" : `<th scope="col">${head}</th>`));
  const head = `${words.join("")}<th scope="col" class="amount">points</th><td></td>`;
  return table(
    `class="arithmetic ${name}"`,
    head,
    rows.map((row) => rowMarkup(row, decimals)),
  );
}

function rowMarkup(row: SumRow, decimals: number): string {
  const { kind, label, detail, of } = row;
  const words =
    detail === undefined
      ? `<th scope="row" colspan="2">${label}</th>`
      : `<th scope="row">${label}</th><td class="detail">${detail}</td>`;
  const most = of === undefined ? "" : `of ${of}`;
  return `<tr class="${kind}">${words}<td class="amount">${amountOf(row, decimals)}</td><td class="most">${most}</td></tr>`;
}

function amountOf({ kind, points, isBound }: SumRow, decimals: number): string {
  if (points === undefined) return "?";
  const sign = points < 0 ? "−" : kind === "change" && points > 0 ? "+" : "";
  return `${isBound ? "at least " : ""}${sign}${Math.abs(roundPoints(points)).toFixed(decimals)}`;
}

const ROUNDED = `<p class="faint">The points are rounded so that they add up, which can change a row by 0.01.</p>`;

export function totalTable(labs: readonly LabGrade[], sheet: GradeSheet): string {
  const { parts } = sheet;
  const isWeighted = parts.some(({ weight }) => weight !== 1);
  const rows = [...parts.map((part, i) => partRow(part, labs[i], isWeighted)), ...closingRows(sheet)];
  const isRounded = parts.some(({ earned, weight, weighted }) => roundPoints(earned * weight) !== weighted.earned);
  return `${sumTable("total", ["lab part", isWeighted ? "score × weight" : ""], rows)}${isRounded ? `\n${ROUNDED}` : ""}`;
}

/** Returns the corrections that the table lists. Without a total, there is nothing to correct. */
export function shownCorrections({ corrections, certainty }: GradeSheet): Correction[] {
  return certainty === "missing" ? [] : corrections;
}

/** Returns the amount of a row that may be a bound, or missing. */
export function amountWith(certainty: Certainty, points: number): Pick<SumRow, "points" | "isBound"> {
  return { points: certainty === "missing" ? undefined : points, isBound: certainty === "bound" };
}

function partRow(part: LabSheet, lab: LabGrade, isWeighted: boolean): SumRow {
  const { earned, points, certainty, weight, weighted } = part;
  const name = escape(labsInWords([part]));
  const hasTarget = lab.status !== "fault" && !isHandGraded(lab);
  const link = hasTarget ? `<a href="#${escape(labAnchor(part.lab))}">${name}</a>` : name;
  const score = `${certainty === "missing" ? "?" : earned} <span class="faint">of ${points}</span>`;
  return {
    kind: "term",
    label: `${link} <span class="faint">${statusInWords(lab)}</span>`,
    detail: isWeighted ? `${score} × ${weightInWords(weight)}` : undefined,
    ...amountWith(certainty, weighted.earned),
    of: weighted.points,
  };
}

function statusInWords(lab: LabGrade): string {
  const { status, tests } = lab;
  if (isHandGraded(lab)) return "graded by hand";
  if (status === "fault") return noGradeWords({ labs: [lab] });
  if (status !== "graded") return status === "rejected" ? "rejected" : "not run";
  return `${tests.filter(({ verdict }) => verdict === "pass").length} of ${counted(tests.length, "test")} passed`;
}

/** Returns the rows below the lab parts. A sum of one row would only repeat that row. */
function closingRows(sheet: GradeSheet): SumRow[] {
  const { parts, subtotal, earned, points: of, certainty } = sheet;
  const sum = (label: string, points: number): SumRow => ({ kind: "sum", label, ...amountWith(certainty, points), of });
  const changes = shownCorrections(sheet).map(({ reason, points }): SumRow => ({
    kind: "change",
    label: isolate(reason),
    points,
  }));
  if (changes.length === 0) return parts.length === 1 && parts[0].certainty === certainty ? [] : [sum("Total", earned)];
  return [...(parts.length > 1 ? [sum("Subtotal", subtotal)] : []), ...changes, sum("Total", earned)];
}
