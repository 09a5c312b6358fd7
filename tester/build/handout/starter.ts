/**
 * Chooses the starter files that a handout gets for the released lab parts, and checks that they contain no solution.
 * Here, a lab part's `gaps` are the starter files that students must complete.
 *
 * A part that depends on an unreleased one brings the starter files of both. In a checkout, a handout gets only the
 * files that students must complete, any subfolder that contains such a file, and the files that they import.
 */
import { existsSync } from "node:fs";
import { join, posix } from "node:path";
import { kitRoot, projectRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { UsageError } from "../../base/usage-error";
import { labNames, labPart, mainProtocol, partsBelow, protocolOfLab, runsOnAnyReplica } from "../../course/registry";
import { listFiles } from "../course-sources/lab-files";
import type { Release } from "../course-sources/release";
import { WHERE_THEY_BELONG } from "../course-sources/unused-files";
import { isStray } from "../installed/stray-files";
import { collectImportClosure } from "../sources";

const STARTER = "starter";
const SETTINGS = `${STARTER}/tsconfig.json`;

/** Whether students write code in this file. The starter's tsconfig.json belongs to the kit. */
export function isStudentFile(path: string): boolean {
  return path.startsWith(`${STARTER}/`) && path !== SETTINGS;
}

/** Returns the path that a file of Raft's starter has in another protocol's starter. */
function inStarterOf(protocol: string, file: string): string {
  return file.replace(`${STARTER}/`, `${STARTER}/${protocol}/`);
}

/** Returns the protocol of a lab part in a release. A service follows the release's, if it has a starter for that. */
export function protocolIn({ root, labs }: Pick<Release, "root" | "labs">, lab: string): string {
  const main = mainProtocol(labs);
  const { gaps } = labPart(lab);
  const hasStarter = gaps.length > 0 && gaps.every((file) => existsSync(join(root, inStarterOf(main, file))));
  return runsOnAnyReplica(lab) && hasStarter ? main : protocolOfLab(lab);
}

/** Returns these lab parts, and all that they build on in this protocol. */
export function withDependencies(labs: readonly string[], protocol?: string): string[] {
  const all = new Set(labs);
  for (const lab of all) for (const below of partsBelow(lab, protocol)) all.add(below);
  return [...all].sort();
}

/**
 * Throws if a starter file lacks the `todo` calls of a lab part, released or not. Such a file may contain a solution.
 */
function checkHasTodos(root: string, file: string): void {
  if (!existsSync(join(root, file)))
    throw new UsageError(`A lab part lists ${file} as a starter file, but that file doesn't exist.`);
  const text = readText(root, file);
  const lacksTodo = (lab: string) => !new RegExp(`todo\\(\\s*["'\`]${lab}["'\`]`).test(text);
  const folder = posix.basename(posix.dirname(file));
  const isThisFile = (gap: string): boolean => gap === file || inStarterOf(folder, gap) === file;
  const filled = labNames().filter((lab) => labPart(lab).gaps.some(isThisFile) && lacksTodo(lab));
  if (filled.length > 0)
    throw new UsageError(
      `${file} has no todo() left for lab ${filled.join(", ")}. Restore the starter, so that students don't get a solution.`,
    );
}

/**
 * Returns a lab part's starter files. A part that lists none gets those of the first part with the same protocol and
 * role.
 */
export function filesToComplete(lab: string): string[] {
  const gapsBelow = (name: string) => withDependencies([name]).flatMap((each) => labPart(each).gaps);
  const { protocol, role } = labPart(lab);
  const firstSimilarPart = labNames().find(
    (each) => labPart(each).protocol === protocol && labPart(each).role === role,
  );
  return gapsBelow(labPart(lab).gaps.length > 0 ? lab : firstSimilarPart!).concat(gapsBelow(lab));
}

/**
 * Returns the starter's paths. A file or subfolder that only later lab parts need is released with those parts.
 *
 * @throws UsageError if a file contains a solution
 */
export function selectStarterFiles(release: Release): string[] {
  const { root, labs } = release;
  // Another protocol's folder has its own copy of a service's files.
  const needed = labs.filter((lab) => protocolIn(release, lab) === protocolOfLab(lab)).flatMap(filesToComplete);
  // The starter is released in units: a file directly in starter/, or the whole subfolder that contains a file.
  const unitOf = (path: string): string => (posix.dirname(path) === STARTER ? path : posix.dirname(path));
  const gaps = labNames().flatMap((lab) => labPart(lab).gaps);
  const isReleased = (unit: string): boolean => needed.map(unitOf).includes(unit);
  const unreleasedUnits = gaps.map(unitOf).filter((unit) => !isReleased(unit));
  const isUnreleased = (path: string) => unreleasedUnits.some((unit) => path === unit || path.startsWith(`${unit}/`));
  for (const file of needed) checkHasTodos(root, file);
  // In a checkout, take only the needed files: maintainers experiment in starter/, so any other file may be a solution.
  const offered = projectRoot() === kitRoot() ? [SETTINGS, ...needed.map(unitOf)] : [STARTER];
  const given = offered.flatMap((path) => listFiles(root, path)).filter((path) => !isUnreleased(path));
  // A stray file defines a test, a law or a lab part, and so belongs in labs/.
  const stray = given.find((path) => isStray(root, path));
  if (stray !== undefined)
    throw new UsageError(
      `Move ${stray} out of starter/, because students get everything in that folder. ${WHERE_THEY_BELONG}`,
    );
  const files = [...collectImportClosure(root, given)].filter((path) => path.startsWith(`${STARTER}/`));
  for (const file of files) checkHasTodos(root, file);
  return files;
}
