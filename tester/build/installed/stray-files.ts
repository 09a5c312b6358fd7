/** Finds tests, laws and lab parts in course folders that the build doesn't load. */
import { readdirSync, type Dirent } from "node:fs";
import { join, posix } from "node:path";
import { CODE, LabSource } from "../course/lab-source";
import { isLikeHidden, WHERE_THEY_BELONG } from "../course/unused-files";

/** The search depth. It is enough to reach the subfolders of a misplaced folder such as `lab/2a/hidden/`. */
const DEPTH_MAX = 4;

/**
 * A folder with one of these entries is a kit, a handout, a student's copy or a grading's output, and isn't searched.
 */
const FOREIGN = ["package.json", "my-tests", "grading.json", "grades.json"];

/**
 * Ignores read errors. A course folder may hold other users' files, and an unreadable file can't be one of its tests.
 */
function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

function isSearched({ name }: Dirent): boolean {
  return name !== "node_modules" && (!name.startsWith(".") || isLikeHidden(name));
}

function codeBelow(course: string, folder: string, depth: number): string[] {
  const entries = orElse(() => readdirSync(join(course, folder), { withFileTypes: true }), []);
  if (depth > DEPTH_MAX || (depth > 0 && entries.some(({ name }) => FOREIGN.includes(name)))) return [];
  return entries.filter(isSearched).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return codeBelow(course, path, depth + 1);
    return entry.isFile() && CODE.test(path) ? [path] : [];
  });
}

/** Whether a file outside labs/ defines a test, a law or a lab part. */
export function isStray(root: string, path: string): boolean {
  const source = CODE.test(path) ? orElse(() => new LabSource(root, path), undefined) : undefined;
  return source !== undefined && source.usesKit() && source.callsDefiner() && !source.isSuite();
}

export function notesOnStrays(course: string): string[] {
  const outside = codeBelow(course, "", 0).filter((path) => !path.startsWith("labs/") || path.includes("/."));
  const strays = outside.filter((path) => isStray(course, path) && !new LabSource(course, path).isScript());
  return strays.map((path) => `${path} isn't used. ${WHERE_THEY_BELONG}`);
}
