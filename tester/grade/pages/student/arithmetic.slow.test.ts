/** Redoes the sum of a student's page from its visible text alone, as a student with a calculator would. */
import assert from "node:assert";
import { parse } from "csv-parse/sync";
import fc from "fast-check";
import { sumBy } from "../../../base/sum";
import { gradesCsv } from "../../formats/grades-csv";
import { withoutHiddenTests } from "../../hidden";
import { gradesFileSchema, type Grade } from "../../result";
import { studentPage } from "../student-page";
import { anyScoredGrade } from "./scored-grades.fixture";
import { visibleLines } from "./visible-text.fixture";
import { shareOf } from "../../../dev/sample.fixture";

const GRADES = fc.sample(anyScoredGrade, { numRuns: shareOf(1_000, 4), seed: 76 });

/** A printed product may be this far from the exact one, because the points are rounded so that they add up. */
const CENT = 0.0101;

interface ArithmeticRow {
  label: string;
  detail: string;
  amount: number;
}

function renderLines(grade: Grade): string[] {
  return visibleLines(
    studentPage(withoutHiddenTests(grade), { style: "", showHidden: false, timelineOf: () => undefined }),
  );
}

const PAGES = new Map(GRADES.map((grade) => [grade, renderLines(grade)]));
const linesOf = (grade: Grade) => PAGES.get(grade)!;

/** Returns the rows of the first table after the line `from`. */
function tableAfter(lines: readonly string[], from: number): ArithmeticRow[] {
  const rest = lines.slice(lines.findIndex((line, i) => i > from && line.includes("|")) + 1);
  const end = rest.findIndex((line) => !line.includes("|"));
  return rest.slice(0, end < 0 ? undefined : end).map((line) => {
    const cells = line.split("|").map((cell) => cell.trim());
    assert.match(cells.at(-2)!, /^[−+]?\d+(\.\d\d?)?$/);
    return {
      label: cells[0],
      detail: cells.length > 3 ? cells[1] : "",
      amount: Number(cells.at(-2)!.replace("−", "-")),
    };
  });
}

/** Adds up a table. A row that states a sum must equal the rows above it, and isn't added. */
function addedUp(rows: readonly ArithmeticRow[]): number {
  let sum = 0;
  for (const { label, amount } of rows) {
    if (/^(Sum of the tests|Score|Subtotal|Total)$/.test(label)) expect(amount).toBeCloseTo(sum, 6);
    else sum += amount;
  }
  return sum;
}

/** Returns the total from the tests' points, after checking each step that the page prints on the way. */
function totalOn(lines: readonly string[]): number {
  const rows = tableAfter(lines, 0);
  for (const { label, detail, amount } of rows.filter((row) => row.label.startsWith("Lab "))) {
    const heading = lines.indexOf(label.slice(0, "Lab 2A".length));
    const score = /rejected|not run/.test(label) ? 0 : addedUp(tableAfter(lines, heading));
    const [, printed = amount, weight = 1] = /^(\S+) of \d+ × (\S+)$/.exec(detail) ?? [];
    expect(Number(printed)).toBeCloseTo(score, 6);
    const slack = lines.some((line) => line.includes("rounded so that they add up")) ? CENT : CENT / 2;
    expect(Math.abs(score * Number(weight) - amount)).toBeLessThan(slack + 0.0001);
  }
  return addedUp(rows);
}

function csvRowOf(grade: Grade): Record<string, string> {
  return parse<Record<string, string>>(gradesCsv([grade]), { columns: true })[0];
}

function costsOn(lines: readonly string[]): number[] {
  const costs = lines.flatMap((line) => /^costs (nothing|less|[\d.]+)/.exec(line)?.[1] ?? []);
  return costs.map((cost) => Number(cost) || 0);
}

test("the sample is valid, and has every step of the sum", () => {
  expect(gradesFileSchema.safeParse({ format: "raftlab/grades/1", grades: GRADES }).error).toBeUndefined();
  const pages = GRADES.map((grade) => linesOf(grade).join("\n"));
  const steps = ["× 0.3", "days late, which", "added", "set the total", "less than 0.", "capped at", "rule 1:"];
  for (const step of [...steps, "hidden test", "rejected", "not run", "rounded so", "counted once", "worth 0 points"])
    expect([step, pages.filter((page) => page.includes(step)).length >= shareOf(10, 4)]).toEqual([step, true]);
});

test("the numbers on a page add up to the total in its heading and in grades.csv", () => {
  for (const grade of GRADES) {
    const lines = linesOf(grade);
    const { points, of } = csvRowOf(grade);
    expect(totalOn(lines)).toBeCloseTo(Number(points), 6);
    expect(lines[0]).toBe(`ada: ${points} of ${of} points`);
  }
});

test("a late penalty is the stated percentage of the rows above it", () => {
  for (const grade of GRADES.filter(({ lateness }) => lateness?.percent)) {
    const rows = tableAfter(linesOf(grade), 0);
    const late = rows.findIndex(({ label }) => label.includes(" late"));
    const percent = Number(/([\d.]+)%/.exec(rows[late].label)![1]);
    expect(Math.abs((addedUp(rows.slice(0, late)) * percent) / 100 + rows[late].amount)).toBeLessThan(2 * CENT);
  }
});

test("the costs descend after the first, and add up to the points that were lost before the corrections", () => {
  for (const grade of GRADES) {
    const costs = costsOn(linesOf(grade));
    const { points, of } = csvRowOf({ ...grade, lateness: undefined, adjustments: undefined });
    expect(costs.slice(1)).toEqual(costs.slice(1).sort((a, b) => b - a));
    const rounding = Number(/Rounding down costs ([\d.]+)/.exec(linesOf(grade).join("\n"))?.[1] ?? 0);
    const missing = Number(of) - Number(points) - sumBy(costs, Number) - rounding;
    expect(Math.abs(missing)).toBeLessThan((costs.length + 2) * CENT);
  }
});

test("a page states each note and each deduction's reason exactly once", () => {
  for (const grade of GRADES) {
    const text = linesOf(grade).join("\n");
    const reasons = grade.labs.flatMap(({ deductions = [] }) => deductions.map(({ reason }) => reason));
    const all = [...grade.notes, ...reasons];
    for (const each of all) expect(text.split(each).length - 1).toBe(all.filter((other) => other === each).length);
  }
});
