/**
 * A course's lab parts and settings. The entry point passes them in, so the kit itself refers to no particular course.
 */
import type { DefaultsRelease, RaftRules, Scope, TestSettings } from "../settings";
import type { LabPart } from "./lab-part";
import type { ChosenRules } from "../score/rules";

export interface Course {
  /** The lab parts by name. Students do them in the order of their names. */
  parts: Readonly<Record<string, LabPart>>;
  /** The setting `defaults`. Read it with `hasDefault`. */
  defaults?: DefaultsRelease | undefined;
  /** Standard Raft, or one of its dialects. */
  raft: RaftRules;
  /** The setting `scope`, which limits what the tests require. The default is `auto`. */
  scope?: Scope | undefined;
  /** The setting `continuations`. */
  continuations?: boolean | undefined;
  /** Overrides of a test's points and seeds, keyed by `lab/test`. */
  tests: Readonly<Record<string, TestSettings>>;
  /** The setting `grading`. Read its rules with `courseRules`. */
  grading?: ChosenRules;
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
