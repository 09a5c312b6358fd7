/**
 * Finds strays: files that define a test, a law or a lab part, but lie in a course folder that the build doesn't load.
 * The instructor gets a note about each.
 */
import { readdirSync, type Dirent } from "node:fs";
import { join, posix } from "node:path";
import { readText } from "../../base/read-text";
import { CODE, KIT, LabSource } from "../course-sources/lab-source";
import { isLikeHidden, WHERE_THEY_BELONG } from "../course-sources/unused-files";

/** The search depth. It is enough to reach the subfolders of a misplaced folder such as `lab/2a/hidden/`. */
const DEPTH_MAX = 4;

/**
 * A folder with one of these entries is a kit, a handout, a student's copy or a grading's output, and isn't searched.
 */
const FOREIGN_FOLDER_MARKERS = ["package.json", "my-tests", "grading.json", "grades.json"];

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

function listCodeFiles(course: string, folder: string, depth: number): string[] {
  const entries = orElse(() => readdirSync(join(course, folder), { withFileTypes: true }), []);
  if (depth > DEPTH_MAX || (depth > 0 && entries.some(({ name }) => FOREIGN_FOLDER_MARKERS.includes(name)))) return [];
  return entries.filter(isSearched).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return listCodeFiles(course, path, depth + 1);
    return entry.isFile() && CODE.test(path) ? [path] : [];
  });
}

/** Returns a file outside labs/ if it defines a test, a law or a lab part. */
function strayAt(root: string, path: string): LabSource | undefined {
  const read = (): LabSource[] => (readText(root, path).includes(KIT) ? LabSource.readAll(root, [path]) : []);
  const sources = CODE.test(path) ? orElse(read, []) : [];
  return sources.find((source) => source.usesKit() && source.callsDefiner() && !source.isSuite());
}

export function describeStrays(course: string): string[] {
  const outside = listCodeFiles(course, "", 0).filter((path) => !path.startsWith("labs/") || path.includes("/."));
  const strays = outside.filter((path) => strayAt(course, path)?.isScript() === false);
  return strays.map((path) => `${path} isn't used. ${WHERE_THEY_BELONG}`);
}
