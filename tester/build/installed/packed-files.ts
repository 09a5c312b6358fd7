/** Lists the files of the package as npm does, so that a linked checkout gives a course the same files as a tarball. */
import { filesAt } from "../course/lab-files";
import { manifestIn } from "./find-course";

/** Matches a path and all below it. A star stands within one name, and two stars for any folders. */
function patternOf(glob: string): RegExp {
  const source = glob.replace(/\*\*\/|\*|\./g, (sign) => ({ "**/": "(.*/)?", "*": "[^/]*" })[sign] ?? "\\.");
  return new RegExp(`^${source}(/|$)`);
}

/** Returns what `files` in the kit's package.json names, sorted. A file that it names itself is never left out. */
export function packedFiles(kit: string): string[] {
  const listed = ["package.json", ...manifestIn(kit).files!];
  const leftOut = listed.filter((entry) => entry.startsWith("!")).map((entry) => patternOf(entry.slice(1)));
  const found = listed.filter((entry) => !entry.startsWith("!")).flatMap((entry) => filesAt(kit, entry));
  return [...new Set(found)].filter((file) => listed.includes(file) || !leftOut.some((each) => each.test(file))).sort();
}
