/**
 * A course's lab parts and settings. The entry point passes them in, so the kit itself refers to no particular course.
 */
import type { Grading, RaftRules, Scope, TestSettings } from "../settings";
import type { LabPart } from "./lab-part";

export interface Course {
  /** The lab parts by name. Students do them in the order of their names. */
  parts: Readonly<Record<string, LabPart>>;
  /** Standard Raft, or one of its dialects. */
  raft: RaftRules;
  /** Limits what the tests require. */
  scope: Scope;
  /** Read it with `hasDeductions`. */
  grading: Partial<Pick<Grading, "deductions">>;
  /** Overrides of a test's points and seeds, keyed by `lab/test`. */
  tests: Readonly<Record<string, TestSettings>>;
  /** The URL of the course's playground, or `""`. */
  playground: string;
  /** Returns the exports of `raftlab/kit`, for scenarios that are compiled after the build. */
  kit?: () => object;
}

let load: (() => Course) | undefined;
let loaded: Course | undefined;

/** Sets the course of this process. `loader` runs only on first use, so that `raftlab --version` stays fast. */
export function useCourse(loader: () => Course): void {
  load = loader;
  loaded = undefined;
}

/** @throws Error if the entry point hasn't set a course */
export function currentCourse(): Course {
  if (load === undefined)
    throw new Error("no course is set: the program's entry must import tester/load-course.ts first");
  return (loaded ??= load());
}
