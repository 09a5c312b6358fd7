/** Lists the files of the package as npm does, so that a linked checkout gives a course the same files as a tarball. */
import { listFiles } from "../course-sources/lab-files";
import { readManifest } from "./find-course";

/**
 * Converts a glob to a pattern for a path and everything below it. `*` matches within a name, and `**` across folders.
 */
function patternOf(glob: string): RegExp {
  const source = glob.replace(/\*\*\/|\*|\./g, (sign) => ({ "**/": "(.*/)?", "*": "[^/]*" })[sign] ?? "\\.");
  return new RegExp(`^${source}(/|$)`);
}

/** Returns the sorted paths that `files` in package.json selects. A file that is listed by name is never excluded. */
export function listPackedFiles(kit: string): string[] {
  const listed = ["package.json", ...readManifest(kit).files!];
  const leftOut = listed.filter((entry) => entry.startsWith("!")).map((entry) => patternOf(entry.slice(1)));
  const found = listed.filter((entry) => !entry.startsWith("!")).flatMap((entry) => listFiles(kit, entry));
  return [...new Set(found)].filter((file) => listed.includes(file) || !leftOut.some((each) => each.test(file))).sort();
}
