/** Checks that a folder which is about to be published holds nothing that students must not get. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isFile } from "../../base/disk";
import { findPrivateFiles } from "../../base/private-files";
import { few } from "../../base/text/few";
import { UsageError } from "../../base/usage-error";
import { readWrittenFiles, type FolderContents } from "../../base/written-folder";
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

/**
 * A handout keeps its starter files, and so would keep a solution that somebody has tried there. A committed one is
 * deliberate, or a student's own.
 *
 * @throws UsageError
 */
export function checkNoSolutionStays(folder: string, contents: FolderContents): void {
  const starter = [...contents.keys()].filter((path) => isStudentFile(path) && isFile(join(folder, path)));
  const written = readWrittenFiles(folder, starter);
  const solved = starter.find(
    (path) => !written.has(path) && listSolvedParts(folder, path).length > 0 && !isCommitted(folder, path),
  );
  if (solved !== undefined)
    throw new UsageError(
      `Nothing was written, because ${join(folder, solved)} lacks the starter's todo() calls, and may hold a solution. Move it out, or commit it if students should get it.`,
    );
}
