import type { ClassData, TestColumn } from "./class-data";

/** Returns the fraction of submissions that didn't pass a test, among those that it ran on, or 0 if it never ran. */
export function failureRate({ ran, passed }: Pick<TestColumn, "ran" | "passed">): number {
  return ran === 0 ? 0 : (ran - passed) / ran;
}

/** Sorts tests by failure rate, highest first. Ties keep their order. */
export function mostFailedFirst<T extends Pick<TestColumn, "ran" | "passed">>(tests: readonly T[]): T[] {
  return [...tests].sort((a, b) => failureRate(b) - failureRate(a));
}

/** The orders in which the heat map can show submissions (rows) and tests (columns). */
export type RowOrder = "points" | "name";
export type ColumnOrder = "lab" | "rate";

/**
 * Returns the submissions' indexes from top to bottom. Ties keep their order, and ungraded submissions rank below 0
 * points.
 */
export function rowsBy(order: RowOrder, { submissions }: ClassData): number[] {
  const rows = submissions.map((_, i) => i);
  if (order === "name") return rows;
  const pointsOf = (row: number) => submissions[row].points ?? -1;
  return rows.sort((a, b) => pointsOf(b) - pointsOf(a));
}

/** Returns the tests' indexes from left to right, sorted by failure rate overall or within each lab part. */
export function columnsBy(order: ColumnOrder, { tests }: ClassData): number[] {
  const sorted = mostFailedFirst(tests.map(({ lab, ran, passed }, number) => ({ lab, ran, passed, number })));
  if (order === "lab") {
    const labs = [...new Set(tests.map(({ lab }) => lab))];
    sorted.sort((a, b) => labs.indexOf(a.lab) - labs.indexOf(b.lab));
  }
  return sorted.map(({ number }) => number);
}
