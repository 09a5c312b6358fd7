/** Redoes the sum of a student's page from its visible text alone, as a student with a calculator would. */
import assert from "node:assert";
import { parse } from "csv-parse/sync";
import { sumBy } from "../../../base/sum";
import { gradesCsv } from "../../formats/grades-csv";
import { forStudents } from "../../hidden";
import { gradesFileSchema, type Grade } from "../../result";
import { sheetOf } from "../../sheet";
import { renderStudentPage } from "../student-page";
import { anyScoredGrade } from "./scored-grades.fixture";
import { visibleLines } from "./visible-text.fixture";
import { draw } from "../../../dev/draw.fixture";

const GRADES = draw(anyScoredGrade, { numRuns: 250, seed: 76 });

/** A printed product may be this far from the exact one, because the points are rounded so that they add up. */
const CENT = 0.0101;

interface ArithmeticRow {
  label: string;
  detail: string;
  amount: number;
}

function renderLines(grade: Grade): string[] {
  return visibleLines(renderStudentPage(forStudents(grade), { style: "", timelineOf: () => undefined }));
}

const PAGES = new Map(GRADES.map((grade) => [grade, renderLines(grade)]));
const linesOf = (grade: Grade) => PAGES.get(grade)!;

/** Returns the rows of the one table of arithmetic. */
function rowsOn(lines: readonly string[]): ArithmeticRow[] {
  const rest = lines.slice(lines.indexOf("Item | Why | From | Points") + 1);
  return rest
    .slice(
      0,
      rest.findIndex((line) => !line.includes("|")),
    )
    .map((line) => {
      const [label, detail, , amount] = line.split("|").map((cell) => cell.trim());
      assert.match(amount, /^[−+]?\d+(\.\d\d)?$/);
      return { label, detail, amount: Number(amount.replace("−", "-")) };
    });
}

/** Adds up the rows. A row that states a sum must equal the rows above it, and isn't added. */
function addedUp(rows: readonly ArithmeticRow[], slack = CENT / 2): number {
  const scores = new Map<string, number>();
  let sum = 0;
  let isAddingParts = false;
  for (const { label, detail, amount } of rows) {
    if (label.startsWith("Possible in") || (label.startsWith("Lab ") && !isAddingParts)) sum = 0;
    if (/^(Sum of the tests|Score in Lab \w+|Total)$/.test(label)) expect(amount).toBeCloseTo(sum, 6);
    else sum += amount;
    if (label.startsWith("Score in")) scores.set(label.slice("Score in ".length), amount);
    if (!label.startsWith("Lab ")) continue;
    isAddingParts = true;
    const [, printed, most, weight = 1] = /(\S+) of (\d+)(?: × the weight (\S+))?$/.exec(detail)!;
    // A lab part without rows of its own has all points, or none.
    expect(Number(printed)).toBe(scores.get(label) ?? (/rejected|not run/.test(detail) ? 0 : Number(most)));
    expect(Math.abs(Number(printed) * Number(weight) - amount)).toBeLessThan(slack + 0.0001);
  }
  return sum;
}

function totalOn(lines: readonly string[]): number {
  return addedUp(rowsOn(lines), lines.some((line) => line.includes("rounded so that they add up")) ? CENT : CENT / 2);
}

function csvRowOf(grade: Grade): Record<string, string> {
  return parse<Record<string, string>>(gradesCsv([grade]), { columns: true })[0];
}

function costsOn(lines: readonly string[]): number[] {
  const costs = lines.flatMap((line) => /^✕ .* costs (nothing|less|[\d.]+)/.exec(line)?.[1] ?? []);
  return costs.map((cost) => Number(cost) || 0);
}

test("the sample is valid, and has every step of the sum", () => {
  expect(gradesFileSchema.safeParse({ format: "raftlab/grades/1", grades: GRADES }).error).toBeUndefined();
  const pages = GRADES.map((grade) => linesOf(grade).join("\n"));
  const steps = [
    "× the weight 0.3",
    "days late, which",
    "added",
    "set the total",
    "less than 0.",
    "which costs 10% of the",
    "Rule 1 |",
  ];
  for (const step of [...steps, "hidden test", "rejected", "not run", "rounded so", "Mistake 2", "worth 0 points"])
    expect([step, pages.filter((page) => page.includes(step)).length >= 3]).toEqual([step, true]);
});

test("the numbers on a page add up to the total in its heading and in grades.csv", () => {
  for (const grade of GRADES) {
    const lines = linesOf(grade);
    const { points, of } = csvRowOf(grade);
    expect(totalOn(lines)).toBeCloseTo(Number(points), 6);
    expect(lines.slice(1, 3)).toEqual(["ada", `${points} of ${of} points`]);
  }
});

test("a late penalty is the stated percentage of the rows above it", () => {
  for (const grade of GRADES.filter(({ lateness }) => lateness?.percent)) {
    const rows = rowsOn(linesOf(grade));
    const late = rows.findIndex(({ label }) => label === "Late penalty");
    const percent = Number(/([\d.]+)%/.exec(rows[late].detail)![1]);
    expect(Math.abs((addedUp(rows.slice(0, late), CENT) * percent) / 100 + rows[late].amount)).toBeLessThan(2 * CENT);
  }
});

test("the costs descend after the first, and with the deductions without a cause, add up to the points that were lost", () => {
  for (const grade of GRADES) {
    const costs = costsOn(linesOf(grade));
    const { points, of } = csvRowOf({ ...grade, lateness: undefined, adjustments: undefined });
    expect(costs.slice(1)).toEqual(costs.slice(1).sort((a, b) => b - a));
    const lone = sheetOf(forStudents(grade)).parts.flatMap(({ deductions, tests, weight }) =>
      deductions
        .filter((each) => tests.every(({ scenario }) => !each.tests.includes(scenario)))
        .map((each) => each.points * weight),
    );
    const missing = Number(of) - Number(points) - sumBy([...costs, ...lone], Number);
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
