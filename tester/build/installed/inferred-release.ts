/**
 * Infers the raftlab release that a course was created with, if its settings don't set `defaults`, so that an upgrade
 * doesn't change its default settings. Only the course's own sources count as evidence. An upgrade rewrites
 * package.json, the lock file and `vendor/`, and a clone lacks `.raftlab/` and the grades.
 */
import { readTextOrEmpty } from "../../base/read-text";
import { SETTINGS_FILE } from "../../base/kit-root";
import { LAST_UNRECORDED } from "../../course/defaults";
import type { CourseSettings, DefaultsRelease } from "../../settings";
import { listFiles } from "../course-sources/lab-files";

/** Phrases that only version 0.3 of `raftlab init` wrote. There are several, because instructors edit these files. */
const WRITTEN_BY_0_3: readonly (readonly [path: string, phrase: string])[] = [
  [SETTINGS_FILE, "A setting that you leave out"],
  [SETTINGS_FILE, "where its options say nothing"],
  [SETTINGS_FILE, "Points and seeds of single tests"],
  [SETTINGS_FILE, "Empty: there is none"],
  ["README.md", "The next command uses what you changed"],
  ["README.md", "counts for the grade, and stays with you"],
];

/** Whether the course uses a setting or a law's field that version 0.3 didn't have. */
function hasNewerNames(course: string, { scope, continuations, grading }: Partial<CourseSettings>): boolean {
  if ((scope ?? continuations ?? grading?.safetyCap) !== undefined) return true;
  return listFiles(course, "labs").some(
    (path) => path.endsWith(".ts") && readTextOrEmpty(course, path).includes("isSafety:"),
  );
}

/** @param given the exports of the course's settings file */
export function inferRelease(course: string, given: Partial<CourseSettings>): DefaultsRelease {
  const isOld = WRITTEN_BY_0_3.some(([path, phrase]) => readTextOrEmpty(course, path).includes(phrase));
  return isOld && !hasNewerNames(course, given) ? "0.3" : LAST_UNRECORDED;
}
