/**
 * The types for points that a lab part loses beyond its failed tests, and for the test scores that such a deduction may
 * name.
 */
import type { TestScore } from "./test-score";

export interface NamedTestScore extends TestScore {
  scenario?: string;
  title?: string;
  /** No deduction names a hidden test, because students read the deductions. */
  hidden?: true | undefined;
}

/** Points that a lab part loses beyond those of its failed tests. Students may see all of it. */
export interface Deduction {
  /** A short name that is unique within the lab part, such as `safety`. */
  name: string;
  /** A positive number. */
  points: number;
  /** A sentence from which the student can work out `points`. */
  reason: string;
  /** The public tests whose failures caused it. */
  tests: string[];
}
