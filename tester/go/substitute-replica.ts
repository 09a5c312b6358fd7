/**
 * Implements `--replica` for Go: reads the course's own Raft, and substitutes it for the student's package in a
 * submission, so that a service can be graded on a Raft that works.
 */
import { posix } from "node:path";
import { isFolder } from "../base/disk";
import { readUserText } from "../base/user-path";
import { UsageError } from "../base/usage-error";
import { asSubstitute, type SubstituteReplica } from "../submission/substitute-file";
import { Refusal, type Tree } from "../submission/tree";
import { byName } from "../base/sort-by";
import { FILE_BYTES_MAX } from "../submission/source-text";
import { FolderTree } from "../submission/folder-tree";
import { MemoryTree } from "../submission/memory-tree";
import type { SubmittedFile } from "../submission/file-selection";
import { seriesOf, findRaftFolder, detectSkeleton } from "./edition";
import { FolderListings, RAFT_FILE } from "./find";
import { parseHeader } from "./header";
import { API_FOLDER, classifyImport, isCourseFile } from "./packages";
import { selectGoFiles } from "./take";

/** The package's name. */
const PACKAGE = "raft";
/** The package's folder in a bundle. */
const BUNDLED = "replica";

/** Reads the Raft at `path`, which is a .go file or the package's folder. @throws UsageError */
export function readSubstituteReplica(path: string): SubstituteReplica | undefined {
  const isPackage = isFolder(path);
  if (!isPackage && !path.endsWith(".go")) return undefined;
  const tree = isPackage ? new FolderTree(path) : new MemoryTree({ [RAFT_FILE]: readUserText(path, FILE_BYTES_MAX) });
  const raft = readRaftPackage(tree, path);
  for (const file of raft) if (!isCourseFile(file)) checkImports(file, path);
  const series = seriesOf(detectSkeleton(raft));
  return {
    title: `Raft in Go for ${series}`,
    bundled: { path: BUNDLED, files: raft.map((file) => moveToFolder(BUNDLED, file)) },
    into: (files) => withRaft(files, raft, series),
  };
}

/** Reads the package with the same rules as a submission, which excludes the course's tests. */
function readRaftPackage(tree: Tree, path: string): SubmittedFile[] {
  if (!new FolderListings(tree).has([], RAFT_FILE))
    throw new UsageError(
      `--replica needs a file or a folder that contains ${RAFT_FILE}, but ${path} has no ${RAFT_FILE}.`,
    );
  try {
    const { files } = selectGoFiles(tree, { root: [], raft: [], others: [] });
    const raft = files.filter(({ name }) => posix.dirname(name) === PACKAGE);
    if (raft.some(({ text }) => /^func\s+Make\s*\(/m.test(text))) return raft;
    throw new Refusal(`It has no Make function in package ${PACKAGE}.`);
  } catch (error) {
    throw error instanceof Refusal ? new UsageError(`--replica can't use ${path}. ${error.message}`) : error;
  }
}

/**
 * Rejects imports of other local packages and embedded files, because only this package is copied into a submission.
 */
function checkImports({ text }: SubmittedFile, path: string): void {
  for (const each of parseHeader(text).imports) {
    const imported = classifyImport(each.path, PACKAGE, undefined);
    const isOther = imported.kind === "outside" || (imported.kind === "own" && imported.folder !== API_FOLDER);
    if (isOther || each.path === "embed")
      throw new UsageError(`--replica accepts only a single package, but ${path} imports "${each.path}".`);
  }
}

function moveToFolder(folder: string, { name, text }: SubmittedFile): SubmittedFile {
  return { name: `${folder}/${posix.basename(name)}`, text };
}

/**
 * Substitutes the course's Raft. Returns undefined if the submission isn't in Go, or was written for another `series`
 * of skeletons (another course's starter code). The services determine the skeleton, since the student's Raft may be
 * missing or unreadable.
 */
function withRaft(
  files: readonly SubmittedFile[],
  raft: readonly SubmittedFile[],
  series: string,
): SubmittedFile[] | undefined {
  if (!files.some(({ name }) => name.endsWith(".go"))) return undefined;
  const folder = findRaftFolder(files);
  const others = files.filter(({ name }) => posix.dirname(name) !== folder);
  if (seriesOf(detectSkeleton(findRaftFolder(others) === folder ? others : files)) !== series) return undefined;
  // Drop the build constraints. They have already been checked, and Go rejects one after the comment that
  // `asSubstitute` adds.
  const substitute = raft.map(({ name, text }) => ({
    name,
    text: asSubstitute(text.replace(/^\/\/go:build .*/m, "")),
  }));
  return [...others, ...substitute.map((file) => moveToFolder(folder, file))].sort(byName);
}
