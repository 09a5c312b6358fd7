/** Lists the files of the package as npm does, so that a linked checkout gives a course the same files as a tarball. */
import picomatch from "picomatch";
import { unique } from "../../base/lists";
import { listFiles } from "../course-sources/list-files";
import { readManifest } from "./find-course";

/** Returns the sorted paths that `files` in package.json selects. A file that is listed by name is never excluded. */
export function listPackedFiles(kit: string): string[] {
  const listed = ["package.json", ...readManifest(kit).files!];
  const leftOut = listed.filter((entry) => entry.startsWith("!")).map((entry) => entry.slice(1));
  // Every command in a course lists these files, and `path.matchesGlob` takes five times as long.
  const isLeftOut = picomatch([...leftOut, ...leftOut.map((glob) => `${glob}/**`)], { dot: true });
  const found = listed.filter((entry) => !entry.startsWith("!")).flatMap((entry) => listFiles(kit, entry));
  return unique(found)
    .filter((file) => listed.includes(file) || !isLeftOut(file))
    .sort();
}
