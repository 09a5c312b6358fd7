/** Checks that a folder which is about to be published holds nothing that students must not get. */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { kitRoot } from "../../base/kit-root";
import { BUILT } from "../../base/outputs";
import { findPrivateFiles } from "../../base/private-files";
import { readText, readTextOrEmpty } from "../../base/read-text";
import { few } from "../../base/text/few";
import { UsageError } from "../../base/usage-error";
import { readWrittenFiles, type FolderContents } from "../../base/written-folder";
import { labNames, labPart } from "../../course/registry";
import { isStudentFile, listSolvedParts } from "./starter";

const NAMED_MAX = 5;

/** @throws UsageError if the folder has grades, submissions, a roster or a secret */
export function checkNothingIsPrivate(folder: string): void {
  const names = few(findPrivateFiles(folder), NAMED_MAX).join(", ");
  if (names !== "")
    throw new UsageError(
      `Nothing was written, because ${folder} is for students, and holds files that look private: ${names}. Move them out of it.`,
    );
}

function isCommitted(folder: string, path: string): boolean {
  const { status, stdout } = spawnSync("git", ["cat-file", "--filters", `HEAD:./${path}`], { cwd: folder });
  return status === 0 && stdout.equals(readFileSync(join(folder, path)));
}

/** Lists the TypeScript files in a handout, with an editor's backups such as `raft.ts~`. */
function listSources(root: string, folder = ""): string[] {
  if (["node_modules", ".git", BUILT].includes(posix.basename(folder)) || folder === "tester") return [];
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return listSources(root, path);
    return entry.isFile() && /\.ts\b/.test(entry.name) ? [path] : [];
  });
}

/** Returns the starter files that a text may be a copy of, because it exports the same class. */
function listOriginals(text: string): string[] {
  const classesIn = (source: string): string[] => source.match(/^export class \w+/gm) ?? [];
  const classes = classesIn(text);
  const gaps = classes.length === 0 ? [] : labNames().flatMap((lab) => labPart(lab).gaps);
  return gaps.filter((gap) => classesIn(readTextOrEmpty(kitRoot(), gap)).some((each) => classes.includes(each)));
}

/**
 * A handout keeps its starter files and any other file, and so would keep a solution that somebody has tried or saved
 * there, or a class's submissions. A committed one is deliberate, or a student's own.
 *
 * @throws UsageError
 */
export function checkNoSolutionStays(folder: string, contents: FolderContents): void {
  const paths = listSources(folder).filter((path) => isStudentFile(path) || !contents.has(path));
  const written = readWrittenFiles(folder, paths);
  const isSolved = (path: string): boolean => {
    const text = readText(folder, path);
    const originals = contents.has(path) ? [path] : listOriginals(text);
    return originals.length > 0 && originals.every((original) => listSolvedParts(original, text).length > 0);
  };
  const solved = paths.find((path) => !written.has(path) && isSolved(path) && !isCommitted(folder, path));
  if (solved !== undefined)
    throw new UsageError(
      `Nothing was written, because ${join(folder, solved)} lacks the starter's todo() calls, and may hold a solution. Move it out, or commit it if students should get it.`,
    );
}
