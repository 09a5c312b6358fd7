/** Writes the site into its folder, which may also be a checkout for static hosting, with files of its own. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readFiles } from "../base/read-text";
import { line, shownLine, type Shown } from "../base/text/shown";
import { writeWholeFile } from "../base/whole-file";
import {
  formatChecksums,
  lockOutput,
  readWrittenFiles,
  SUMS,
  updateFolder,
  type FolderContents,
} from "../base/written-folder";
import { labNames } from "../course/registry";
import { listFiles } from "./course-sources/list-files";
import { sitePathOf } from "./handbook";
import { checkNothingIsPrivate } from "./handout/private-contents";
import { describeUndeclared } from "./handout/undeclared";

/** A site of 0.12 or earlier has no checksums. Its pages are the command's, which emptied the folder each time. */
function recordOlderSite(folder: string, contents: FolderContents): void {
  if (existsSync(join(folder, SUMS)) || !existsSync(join(folder, "kit.json.packed"))) return;
  const paths = ["labs", "docs/students", ...contents.keys()].flatMap((path) => listFiles(folder, path));
  writeWholeFile(join(folder, SUMS), formatChecksums(readFiles(folder, paths)));
}

/** Returns the lab parts of the site in a folder, or undefined if there is none. */
export function readReleasedLabs(folder: string): string[] | undefined {
  if (!existsSync(join(folder, "kit.json.packed"))) return undefined;
  return labNames().filter((lab) => existsSync(join(folder, sitePathOf(`labs/${lab}/README.md`))));
}

/** Returns the lines to show the instructor. @param undeclared the course's files that aren't in `contents` */
export function writeSite(folder: string, contents: FolderContents, undeclared: readonly string[]): Shown[] {
  const unlock = lockOutput(folder);
  try {
    checkNothingIsPrivate(folder);
    recordOlderSite(folder, contents);
    const staying = readWrittenFiles(folder, undeclared.map(sitePathOf));
    const { kept } = updateFolder(folder, new Map([...staying, ...contents]), { force: true });
    const released = undeclared.filter((path) => staying.has(sitePathOf(path)));
    return [
      ...describeUndeclared(undeclared, released, folder),
      ...kept.map(({ path }) => line`Your edited ${shownLine(path)} stays. To get the kit's, delete it first.`),
    ];
  } finally {
    unlock();
  }
}
