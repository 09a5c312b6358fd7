/**
 * The data that the class report (report.html) embeds for its script, and the sort orders that both use for the heat
 * map of submissions and tests.
 */
import { unique } from "../../base/lists";

/** The possible results of a test. The key is used in the page's data, and the symbol and the word are displayed. */
export const MARKS = {
  p: { sign: "✓", word: "passed" },
  f: { sign: "✕", word: "failed" },
  u: { sign: "?", word: "unknown" },
  s: { sign: "–", word: "not started" },
  n: { sign: "·", word: "not run" },
  r: { sign: "/", word: "rejected" },
  x: { sign: "!", word: "no grade" },
} as const;

export type GradeMark = keyof typeof MARKS;

/** One test, with the class's results on it. */
export interface TestColumn {
  lab: string;
  scenario: string;
  title: string;
  points: number;
  /** The number of submissions that the test ran on. */
  ran: number;
  /** `passed`, `failed`, `notStarted` and `unknown` add up to `ran`. */
  passed: number;
  failed: number;
  notStarted: number;
  unknown: number;
}

/** The data that the class report's script reads. */
export interface ClassData {
  tests: Pick<TestColumn, "lab" | "scenario" | "title" | "ran" | "passed">[];
  causes: string[];
  submissions: SubmissionData[];
}

export interface SubmissionData {
  name: string;
  page: string;
  /** `null` if the submission has no grade. */
  points: number | null;
  /** The words to show in place of a missing grade. */
  noGrade?: string;
  /** One letter of {@link MARKS} for each test. */
  marks: string;
  /**
   * For each failure: the test's index, the cause's index, and the part of the token after the lab and the scenario.
   */
  failures: [test: number, cause: number, run: string][];
}

/** Returns the fraction of submissions that didn't pass a test, among those that it ran on, or 0 if it never ran. */
export function failureRate({ ran, passed }: Pick<TestColumn, "ran" | "passed">): number {
  return ran === 0 ? 0 : (ran - passed) / ran;
}

/** Sorts tests by failure rate, highest first. Ties keep their order. */
export function mostFailedFirst<T extends Pick<TestColumn, "ran" | "passed">>(tests: readonly T[]): T[] {
  return tests.toSorted((a, b) => failureRate(b) - failureRate(a));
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
    const labs = unique(tests.map(({ lab }) => lab));
    sorted.sort((a, b) => labs.indexOf(a.lab) - labs.indexOf(b.lab));
  }
  return sorted.map(({ number }) => number);
}
