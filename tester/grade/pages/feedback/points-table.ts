/** The one table of a student's page that leads from the possible points to the total, like an invoice. */
import { headCells } from "../sections/section";
import { sumBy } from "../../../base/sum";
import { counted } from "../../../base/text/counted";
import { escape, isolate, table } from "../../../report/markup";
import { roundPoints } from "../../../score/round-points";
import type { Certainty } from "../../../score/sheet";
import type { Correction } from "../../../score/corrections";
import { isPending, noGradeWords, type LabGrade } from "../../result";
import { scalePoints, type GradeSheet, type LabSheet } from "../../sheet";
import { seedsInWords, testTitle } from "./all-tests";
import { labsInWords, markFor, NO_GRADE_ANCHOR, weightInWords } from "./words";

/** Returns links to the failures of these tests. Without `tests`, links to the reason why the lab part didn't run. */
export type LinksTo = (lab: string, tests?: readonly string[]) => string;

/** All texts are markup. */
interface Row {
  /** A `term` is added as it is, a `change` is printed with its sign, and a `sum` restates the rows above it. */
  kind: "term" | "change" | "sum";
  item: string;
  why?: string;
  from?: string;
  points: number;
  certainty?: Certainty;
}

const HEAD = headCells(["Item", "Why", "From", "Points"]);

const CORRECTIONS = { lateness: "Late penalty", adjustment: "Adjustment" };

const ROUNDING_NOTE = `<p class="foot">The points are rounded so that they add up, which can change a row by 0.01.</p>`;

/** Each lab part that lost points has its own rows. The last rows add up the lab parts, if there is more to add. */
export function pointsTable(labs: readonly LabGrade[], sheet: GradeSheet, linksTo: LinksTo, maximum: number): string {
  const { parts, earned, certainty } = sheet;
  const isSingle = parts.length === 1 && parts[0].weight === 1 && labs[0].status === "graded";
  const labRows = parts.flatMap((part, i) =>
    labs[i].status === "graded" && (isSingle || part.earned !== part.points) ? partRows(part, labs[i], linksTo) : [],
  );
  const changes = correctionsToList(sheet).map(({ kind, reason, points }): Row => {
    return { kind: "change", item: CORRECTIONS[kind], why: isolate(reason), points };
  });
  const terms = isSingle ? [] : parts.map((part, i) => weightedRow(part, labs[i], linksTo));
  const isTotalAlreadyShown = isSingle && changes.length === 0 && parts[0].certainty === certainty;
  const total: Row[] = isTotalAlreadyShown ? [] : [{ kind: "sum", item: "Total", points: earned, certainty }];
  const rows = [...labRows, ...terms, ...changes, ...total, ...scaledRows(sheet, maximum)];
  const decimals = rows.every(({ points }) => Number.isInteger(roundPoints(points))) ? 0 : 2;
  const isRounded = parts.some((part) => roundPoints(part.earned * part.weight) !== part.weighted.earned);
  const markup = rows.map((row) => rowMarkup(row, decimals));
  return table('class="rows arithmetic"', HEAD, markup) + (isRounded ? ROUNDING_NOTE : "");
}

function scaledRows(sheet: GradeSheet, maximum: number): Row[] {
  const { earned, points, certainty } = sheet;
  if (maximum === points || certainty !== "final") return [];
  const why = `${earned} of ${points}, scaled to ${maximum}`;
  return [{ kind: "sum", item: "In the gradebook", why, points: scalePoints(sheet, maximum) }];
}

/** Returns the corrections that the table lists. Without a total, there is nothing to correct. */
function correctionsToList({ corrections, certainty }: GradeSheet): Correction[] {
  return certainty === "missing" ? [] : corrections;
}

function rowMarkup({ kind, item, why = "", from = "", points, certainty }: Row, decimals: number): string {
  const sign = points < 0 ? "−" : kind === "change" && points > 0 ? "+" : "";
  const number = `${certainty === "bound" ? "at least " : ""}${sign}${Math.abs(roundPoints(points)).toFixed(decimals)}`;
  return `<tr class="${kind}"><th scope="row">${item}</th><td class="faint">${why}</td><td>${from}</td><td>${certainty === "missing" ? "?" : number}</td></tr>`;
}

function partRows(part: LabSheet, lab: LabGrade, linksTo: LinksTo): Row[] {
  const { tests, tested, earned, certainty } = part;
  const name = escape(labsInWords([part]));
  const failed = tests
    .filter((test) => test.earned !== test.points)
    .map((test): Row => ({
      kind: "change",
      item: `Test “${testTitle(lab, test)}”`,
      why: `${markFor(lab, test).word}; seeds: ${escape(seedsInWords(test))}`,
      from: isPending(test) ? `<a href="#${NO_GRADE_ANCHOR}">No verdict</a>` : linksTo(part.lab, [test.scenario]),
      points: test.earned - test.points,
    }));
  const deductions = part.deductions.map(({ name: what, reason, points, tests: causes }): Row => ({
    kind: "change",
    item: escape(what.replace(/^./, (first) => first.toUpperCase())),
    why: isolate(reason),
    from: linksTo(part.lab, causes),
    points: -points,
  }));
  const possible = sumBy(tests, ({ points }) => points);
  const hasSum = failed.length > 0 && deductions.length > 0;
  return [
    { kind: "term", item: `Possible in ${name}`, why: counted(tests.length, "test"), points: possible },
    ...failed,
    ...(hasSum ? [{ kind: "sum", item: "Sum of the tests", points: tested } as const] : []),
    ...deductions,
    { kind: "sum", item: `Score in ${name}`, points: earned, certainty },
  ];
}

function weightedRow(part: LabSheet, lab: LabGrade, linksTo: LinksTo): Row {
  const { earned, points, certainty, weight, weighted } = part;
  const score = `${certainty === "missing" ? "?" : earned} of ${points}`;
  const why = `${statusInWords(lab)}${score}${weight === 1 ? "" : ` × the weight ${weightInWords(weight)}`}`;
  const item = escape(labsInWords([part]));
  return { kind: "term", item, why, from: linksTo(part.lab), points: weighted.earned, certainty };
}

function statusInWords(lab: LabGrade): string {
  if (lab.isByHand) return "graded by hand: ";
  return { fault: `${noGradeWords({ labs: [lab] })}: `, rejected: "rejected: ", "not-run": "not run: ", graded: "" }[
    lab.status
  ];
}
