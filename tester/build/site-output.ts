/** Writes the site into its folder, which may also be a checkout for static hosting, with files of its own. */
import { existsSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { join, posix } from "node:path";
import { isFile } from "../base/disk";
import { BUILT } from "../base/outputs";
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
import { checkIsApproved } from "./give-away/approval";
import { sitePathOf } from "./handbook";
import { checkNothingIsPrivate } from "./handout/private-contents";
import { describeUndeclared } from "./handout/undeclared";

/** A site of 0.12 or earlier has no checksums. Its pages are the command's, which emptied the folder each time. */
function recordOlderSite(folder: string, contents: FolderContents): void {
  if (existsSync(join(folder, SUMS)) || !existsSync(join(folder, "kit.json.packed"))) return;
  const paths = ["labs", "docs/students", ...contents.keys()].flatMap((path) => listFiles(folder, path));
  writeWholeFile(join(folder, SUMS), formatChecksums(readFiles(folder, paths)));
}

/** The entries at the site's top that belong to git, to the command, and to the host's settings. */
const NOT_STRAY = [".git", BUILT, SUMS, "CNAME"];

/** Reads all that a web server would serve. A link to a folder is represented by its target. */
function readServedFiles(site: string, folder = ""): [path: string, bytes: Buffer][] {
  return readdirSync(join(site, folder), { withFileTypes: true }).flatMap((entry): [string, Buffer][] => {
    const path = posix.join(folder, entry.name);
    const file = join(site, path);
    // Finder writes this file into any folder that it shows.
    if (NOT_STRAY.includes(path) || entry.name === ".DS_Store") return [];
    if (entry.isDirectory()) return readServedFiles(site, path);
    if (isFile(file)) return [[path, readFileSync(file)]];
    return entry.isSymbolicLink() ? [[path, Buffer.from(`a link to ${readlinkSync(file)}`)]] : [];
  });
}

/** @throws UsageError unless each file that somebody has added or edited is empty or approved */
function checkStrayFiles(folder: string, contents: FolderContents): void {
  const served = new Map(readServedFiles(folder));
  const written = readWrittenFiles(folder, [...served.keys()]);
  const isTheCommands = (path: string, bytes: Buffer): boolean =>
    written.has(path) || contents.get(path.replace(/(\.new)+$/, ""))?.equals(bytes) === true;
  const strays = [...served].filter(([path, bytes]) => bytes.length > 0 && !isTheCommands(path, bytes));
  checkIsApproved(folder, new Map(strays), (path) => contents.get(path));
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
    checkStrayFiles(folder, contents);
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
