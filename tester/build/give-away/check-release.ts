/** Stops a handout, a site or a public bundle that would give students a solution. */
import { existsSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";
import { isFile } from "../../base/disk";
import { SETTINGS_FILE } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { listUntracked } from "../../base/platform/git";
import { readFiles } from "../../base/read-text";
import { listFew } from "../../base/text/few";
import { UsageError } from "../../base/usage-error";
import { readWrittenFiles, type FolderContents } from "../../base/written-folder";
import { isSecret } from "../course-sources/lab-files";
import { LAB_LIST } from "../course-sources/lab-list";
import type { Release } from "../course-sources/release";
import { isStudentFile } from "../handout/starter";
import { collectImportClosure } from "../sources";
import { checkIsApproved } from "./approval";
import { findSolution, type Publication, type Solution } from "./find-solution";
import { listGivenAway, type ReleasedParts } from "./given-away";
import { findOurVersion, isOurStarter } from "./our-starter";

const NAMED_MAX = 5;

/** These hold packages, git's data and the tester, and no file of the course's. */
const NOT_THE_COURSES = /(^|\/)(node_modules|\.git)(\/|$)|^tester(\/|$)/;

function describeSolution(solution: Solution, folder: string): string {
  const file = join(folder, solution.path);
  const remedy = isStudentFile(solution.path) ? "Restore the starter." : "Remove it, or the link to it.";
  const otherwise = (what: string): string =>
    `To give it away on purpose, release a later part, with ${what} in givenAway in ${SETTINGS_FILE}.`;
  switch (solution.kind) {
    case "syntax error":
      return `${file} has a syntax error, so it can't be checked for a solution. Fix it, or remove it.`;
    case "no todo":
      return `${file} has no todo() left for lab ${solution.labs.join(", ")}, and may hold a solution. ${remedy} ${otherwise(`"${solution.labs.join('", "')}"`)}`;
    case "passes":
      return `${file} may hold a solution: it passes ${listFew(solution.tests, NAMED_MAX)}. ${remedy} ${otherwise("the lab part or these tests")}`;
  }
}

/** A solution is reported first, so that nobody is asked to approve one. */
async function check(release: ReleasedParts, publication: Omit<Publication, "given">, folder = ""): Promise<void> {
  const solution = await findSolution({ ...publication, given: listGivenAway(release) });
  if (solution !== undefined) throw new UsageError(`Nothing was written. ${describeSolution(solution, folder)}`);
  const changed = [...publication.files].filter(
    ([path, bytes]) => isStudentFile(path) && !publication.isKnown(path, bytes),
  );
  checkIsApproved(folder, new Map(changed), findOurVersion);
}

/**
 * Checks the course's files that a release has.
 *
 * @param files those that students can read; whatever the public tests import is added, as their tester has it
 * @throws UsageError
 */
export function checkRelease(release: Release, files: FolderContents = new Map()): Promise<void> {
  const { root, texts } = release;
  const imported = [...collectImportClosure(root, [LAB_LIST], texts, ["labs/", "starter/"])];
  const own = [...readFiles(root, imported), ...files].filter(([path]) => !NOT_THE_COURSES.test(path));
  return check(release, { files: new Map(own), isKnown: (_, bytes) => isOurStarter(bytes) });
}

function listAll(root: string, folder = ""): string[] {
  if (folder === BUILT || NOT_THE_COURSES.test(folder)) return [];
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    return entry.isDirectory() ? listAll(root, path) : [path];
  });
}

/** Returns the files that the folder's own repository ignores. */
function listIgnored(folder: string): Set<string> {
  if (!existsSync(join(folder, ".git"))) return new Set();
  return new Set(listUntracked(folder, "--ignored", "--", ":!node_modules", ":!tester"));
}

interface Output {
  release: ReleasedParts;
  /** A web server also serves the files that git ignores. */
  via: "git" | "web";
  /** The files of an earlier release that stay, although the new one lacks them. */
  kept?: readonly string[];
}

/**
 * Checks the files that would stay in the output folder, and go out with it: an earlier starter, and whatever somebody
 * has edited or added there, committed or not.
 *
 * @param contents the new files, which have been checked
 * @throws UsageError
 */
export function checkOutputFolder(folder: string, contents: FolderContents, output: Output): Promise<void> {
  const { release, via, kept = [] } = output;
  const ignored = via === "git" ? listIgnored(folder) : new Set();
  // Git ignores the files of a later lab part only until this release lists them.
  const goesOut = (path: string): boolean => contents.has(path) || !ignored.has(path);
  const paths = listAll(folder).filter((path) => goesOut(path) && isFile(join(folder, path)));
  const secrets = listFew(paths.filter(isSecret), NAMED_MAX);
  if (secrets !== "")
    throw new UsageError(`Nothing was written, because students would get ${secrets}. Move it out of ${folder}.`);
  const written = readWrittenFiles(folder, paths);
  const staying = readFiles(
    folder,
    paths.filter((path) => isStudentFile(path) || kept.includes(path) || !written.has(path)),
  );
  return check(
    release,
    {
      files: new Map([...contents, ...staying]),
      isKnown: (path, bytes) => contents.get(path)?.equals(bytes) === true || isOurStarter(bytes),
      isOlder: (path) => written.has(path),
      mayBeStudents: true,
    },
    folder,
  );
}
