/**
 * A course's lab parts and settings. The entry point passes them in, so the kit itself refers to no particular course.
 */
import type { RaftRules, TestSettings } from "../settings";
import type { LabPart } from "./lab-part";
import { type GivenDefaults, resolveDefaults } from "./defaults";

export interface Course extends GivenDefaults {
  /** The lab parts by name. Students do them in the order of their names. */
  parts: Readonly<Record<string, LabPart>>;
  /** Standard Raft, or one of its dialects. */
  raft: RaftRules;
  /** Overrides of a test's points and seeds, keyed by `lab/test`. */
  tests: Readonly<Record<string, TestSettings>>;
  /** The URL of the course's playground, or `""`. */
  playground: string;
  /** Returns the exports of `raftlab/kit`, for scenarios that are compiled after the build. */
  kit?: () => object;
}

/** A course whose `defaults` have become plain settings. */
type ResolvedCourse = Course & ReturnType<typeof resolveDefaults>;

let load: (() => Course) | undefined;
let loaded: ResolvedCourse | undefined;

/** Sets the course of this process. `loader` runs only on first use, so that `raftlab --version` stays fast. */
export function useCourse(loader: () => Course): void {
  load = loader;
  loaded = undefined;
}

/** @throws Error if the entry point hasn't set a course */
export function currentCourse(): ResolvedCourse {
  if (load === undefined)
    throw new Error("no course is set: the program's entry must import tester/load-course.ts first");
  if (loaded !== undefined) return loaded;
  const course = load();
  loaded = { ...course, ...resolveDefaults(course) };
  return loaded;
}

/** Runs a synchronous task as if the course named another release, such as that of some stored grades. */
export function withDefaults<T>(defaults: Course["defaults"], task: () => T): T {
  const own = currentCourse();
  loaded = { ...own, ...resolveDefaults({ ...own, defaults }) };
  try {
    return task();
  } finally {
    loaded = own;
  }
}
