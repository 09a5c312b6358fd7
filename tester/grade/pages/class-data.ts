/** The types and constants that the class report shares with its script. */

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
