/**
 * Looks in a submission for a second version of its main file, such as `raft (1).ts` beside `raft.ts`. A rival is a
 * version that the student may have meant instead of the selected one, so the instructor must decide. A spare is a
 * version that is only mentioned in a note.
 */
import { kitRoot } from "../../base/kit-root";
import { withPlainLineEnds } from "../../base/text/decode";
import { readSubmissionFiles } from "../../submission/sources";
import { foldName, isDraft, isTestFile } from "../../submission/file-name";
import { isMainFile } from "../../submission/take";
import { originalName } from "../../submission/restored-names";
import { surveyFiles } from "../../submission/survey";
import { readTextOrEmpty } from "../../submission/source-text";
import type { Path, Tree } from "../../submission/tree";
import type { SubmittedFile } from "../../submission/file-selection";

/** The maximum number of files that are compared with the main file. */
const COMPARED_MAX = 50;

let cachedStarterCode: readonly string[] | undefined;

/** Drops blank lines and lines of comment, in which the starters of different releases differ. */
function stripCommentLines(text: string): string {
  const lines = withPlainLineEnds(text).split("\n");
  return lines.filter((line) => !/^\s*(\/\/|\/?\*|$)/.test(line)).join("\n");
}

export function isUnchangedStarter(text: string): boolean {
  cachedStarterCode ??= readSubmissionFiles(`${kitRoot()}/starter`).map((file) => stripCommentLines(file.text));
  return cachedStarterCode.includes(stripCommentLines(text));
}

export function mainFileOf(files: readonly SubmittedFile[]): SubmittedFile | undefined {
  return files.find(({ name }) => isMainFile(name.split("/").at(-1)!));
}

/** Whether the main file is missing, empty or still the starter's. */
export function hasNoWork(files: readonly SubmittedFile[]): boolean {
  const text = mainFileOf(files)?.text ?? "";
  return text.trim() === "" || isUnchangedStarter(text);
}

/** Whether a source file declares what a main file must. */
export function declaresRaft(text: string): boolean {
  return /^(export class Raft\b|func Make\()/m.test(text);
}

/** Captures the file's own name in a name from Canvas, Moodle, Blackboard or Brightspace. */
const PLATFORM_FILE_NAME =
  /^(?:.*(?:_\d+_\d+|anon_\w{5}_\d+|_assignsubmission_file|_\d{4}(?:-\d\d){5})_|\d+-\d+ - .* - )(.+)$/;

/**
 * Whether this is the main file under the name that a course platform gave it, such as Canvas's `ann_123_456_raft.ts`.
 */
function isUploadedMain(name: string): boolean {
  return isMainFile(originalName(PLATFORM_FILE_NAME.exec(name)?.[1] ?? ""));
}

export interface OtherVersions {
  /**
   * A copy or a separate upload of the main file, or an unused Raft in another folder. If the main file is missing,
   * empty or still the starter's, any other Raft counts.
   */
  rival?: Path | undefined;
  /** An unused Raft beside the main file or beside starter/, such as a checkpoint. It is only reported. */
  spare?: Path | undefined;
}

/**
 * Looks for a file that holds a different Raft from the main file's. It returns the first rival, or else the first
 * spare. Files are first picked by name and location, and only those are read and compared.
 *
 * @param files the files that were selected from `folder`
 * @param isOrdered set for separate uploads, whose order decides between the files
 */
export function findOtherVersions(
  tree: Tree,
  folder: Path,
  files: readonly SubmittedFile[],
  { isOrdered = false } = {},
): OtherVersions {
  const main = mainFileOf(files);
  const mainHasNoWork = hasNoWork(files);
  // The student handed in a copy of the whole handout, with her work in starter/. Her own tests ran that main file, so
  // it is almost certainly the one she meant.
  const isInHandout = !mainHasNoWork && folder.includes("starter");
  const handoutRoot = folder.slice(0, folder.indexOf("starter")).join("/");
  const isSourceInHandoutRoot = (path: Path): boolean =>
    path.slice(0, -1).join("/") === handoutRoot && isSource(path.at(-1)!);
  const isInSelectedFolder = (path: Path): boolean => path.slice(0, -1).join("/") === folder.join("/");
  const isImported = (name: string): boolean =>
    files.some(({ text }) => text.includes(`./${name.replace(/\.ts$/, "")}`));
  // For example `raft (1).ts` beside `raft.ts`, unless its name marks it as a draft or the code imports it.
  const isRenamedCopyOfMain = (path: Path): boolean => {
    const name = path.at(-1)!;
    return (
      isInSelectedFolder(path) &&
      !isMainFile(name) &&
      isMainFile(originalName(name)) &&
      !isDraft(name) &&
      !isImported(name)
    );
  };
  const isSource = (name: string): boolean => /\.(ts|go)$/.test(foldName(originalName(name))) && !isTestFile(name);
  const mentionsRaft = (path: Path): number => Number(/raft/i.test(path.at(-1)!));
  const selectedPaths = new Set(files.map(({ name }) => [...folder, name].join("/")));
  const isInOtherFolder = (path: Path): boolean =>
    path.at(-1)!.endsWith(".ts") &&
    !isInSelectedFolder(path) &&
    !selectedPaths.has(path.join("/")) &&
    !path.some(isDraft);
  const isUnusedSibling = (path: Path): boolean => {
    const name = path.at(-1)!;
    const isUsed = name.endsWith(".ts") ? isImported(name) : selectedPaths.has(path.join("/"));
    return !isOrdered && isInSelectedFolder(path) && isSource(name) && !isMainFile(name) && !isDraft(name) && !isUsed;
  };
  const isSpare = (path: Path): boolean => isUnusedSibling(path) || (isInHandout && isSourceInHandoutRoot(path));
  // A second upload of the main file is a rival even in a copy of the handout. Elsewhere, so are a renamed copy, a
  // source file in another folder, and any source file if the main file has no work in it.
  const isRival = (path: Path): boolean =>
    (isSpare(path) && isUploadedMain(path.at(-1)!)) ||
    (!isInHandout &&
      (isRenamedCopyOfMain(path) || (isSource(path.at(-1)!) && (mainHasNoWork || isInOtherFolder(path)))));
  const holdsOtherVersion = (path: Path): boolean => {
    const text = readTextOrEmpty(tree, path);
    return text !== main?.text && !isUnchangedStarter(text) && (isRenamedCopyOfMain(path) || declaresRaft(text));
  };
  const raftNamesFirst = [...surveyFiles(tree).files].sort((a, b) => mentionsRaft(b) - mentionsRaft(a));
  const rival = raftNamesFirst.filter(isRival).slice(0, COMPARED_MAX).find(holdsOtherVersion);
  return rival ? { rival } : { spare: raftNamesFirst.filter(isSpare).slice(0, COMPARED_MAX).find(holdsOtherVersion) };
}
