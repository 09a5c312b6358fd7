/**
 * A platform's download can hold several uploads by one student or team. This groups them into attempts (one archive,
 * one folder, or a set of separately uploaded files), and reads each attempt's files. An entry is whole if it is an
 * attempt by itself, and loose if it is one of several uploaded files.
 */
import { lstatSync } from "node:fs";
import { join } from "node:path";
import { isFolder } from "../../base/disk";
import { pathOnDisk } from "../../submission/disk-name";
import { foldName, isDocument, isDraft, isTestFile, showName, withoutArchiveEnding } from "../../submission/file-name";
import { FolderTree } from "../../submission/folder-tree";
import { surveyFiles } from "../../submission/survey";
import { isMainFile } from "../../submission/take";
import { languageOfFile } from "../../submission/languages";
import { originalName } from "../../submission/restored-names";
import { findRelativeSpecifiers } from "../../submission/imports";
import { readTextOrEmpty } from "../../submission/source-text";
import type { DownloadEntry } from "./download";
import { collectForLabs } from "../candidate/for-labs";
import { LooseFiles, type Submission, type UploadPath, isEntryFile, hashOf } from "../candidate/submission";
import { declaresRaft, mainFileOf } from "../candidate/rivals";
import type { Grade } from "../result";

/** The name in an import such as `"./log.js"`. */
const IMPORT_PATTERN = /["'`]\.\/([^"'`\n/]+)["'`]/g;

function stemOf(file: string): string {
  const name = file.toLowerCase();
  return name.replace(languageOfFile(name) === undefined ? /(\.d)?\.[cm]?[jt]s$/ : /\.\w+$/, "");
}

/** Returns a file's imports, or none if it is unreadable. That error is reported later, when the submission is read. */
function readImports(path: string): string[] {
  const text = readTextOrEmpty(new LooseFiles(new Map([["file", path]])), ["file"]);
  return [...text.matchAll(IMPORT_PATTERN)].map(([, name]) => stemOf(name));
}

/**
 * Returns the original names of the uploads, in the same order. A platform may rename a second upload of `log.ts` to
 * `log-1.ts`.
 *
 * @param uploads one student's files, oldest first
 * @param version matches the platform's suffix. That may also be part of a name, so the student's imports decide.
 */
function restoreOriginalNames(uploads: readonly { file: string; path: string }[], version: RegExp): string[] {
  const sources = uploads.filter(({ file }) => /\.ts$/i.test(originalName(file)));
  const imported = new Set(sources.flatMap(({ path }) => readImports(path)));
  const files = uploads.map(({ file }) => (imported.has(stemOf(file)) || isDraft(file) ? file : originalName(file)));
  // A name is needed if the code imports it, or if the tester loads a file of that name.
  const isNeeded = (file: string): boolean => imported.has(stemOf(file)) || isEntryFile(`${stemOf(file)}.ts`);
  const withoutVersion = (file: string): string => file.replace(version, "");
  return files.map((file) => {
    const unversioned = withoutVersion(file);
    // If "./log" and "./log-2" are both imported and `log-2-1.ts` exists, that file is the real `log-2.ts`, and the
    // upload named `log-2.ts` is a re-upload of `log.ts`.
    const isOriginalName =
      isNeeded(file) &&
      !(isNeeded(unversioned) && files.some((other) => other !== file && withoutVersion(other) === file));
    // Remove the suffix only if the name without it is needed, or was uploaded too.
    return !isOriginalName && (isNeeded(unversioned) || files.includes(unversioned)) ? unversioned : file;
  });
}

export interface Attempt {
  /** A folder, an archive, or the newest upload of each separate file. Oldest first. */
  entries: readonly DownloadEntry[];
  path: UploadPath;
  /** Greater for a newer attempt. NaN if unknown. */
  order: number;
  contents: Submission;
}

/** Whether an entry is a separately uploaded report, log or test. */
export function isLooseDocument({ isWhole, file }: DownloadEntry): boolean {
  return !isWhole && (isDocument(file) || isTestFile(file));
}

/** Returns the paths of a folder's files. */
function listFiles(folder: string): string[] {
  return isFolder(folder) ? surveyFiles(new FolderTree(folder)).files.map((path) => path.join("/")) : [];
}

function readWholeAttempt(entry: DownloadEntry, labs: readonly string[]): Attempt {
  const { path, order, platform } = entry;
  // A folder from a web service holds separately uploaded files, which the platform may have renamed.
  const names = platform?.manifest?.versionSuffix ? listFiles(path) : [];
  const uploads = names.map((file) => ({ ...entry, file, path: join(path, file) }));
  const isFlat = names.length > 0 && names.every((name) => !name.includes("/"));
  if (isFlat && newestFiles(uploads).some(({ file }) => !names.includes(file)))
    return { ...readLooseAttempt(uploads, labs), entries: [entry] };
  return { entries: [entry], path, order, contents: collectForLabs(path, labs) };
}

/** Returns the newest upload of each file, under the name that its student gave it. */
function newestFiles(uploads: readonly DownloadEntry[]): readonly DownloadEntry[] {
  const { names: reader, manifest } = uploads[0].platform ?? {};
  const version = (reader ?? manifest)?.versionSuffix;
  if (version === undefined) return uploads;
  // Of two files with the same order number, neither is newer, so each keeps its name.
  const byOrder = Map.groupBy(uploads, ({ order }) => order);
  const names = restoreOriginalNames(uploads, version).map((name, i, all) => {
    const sameNameAndOrder = byOrder.get(uploads[i].order)!.filter((each) => all[uploads.indexOf(each)] === name);
    return sameNameAndOrder.length > 1 ? uploads[i].file : name;
  });
  const renamed = uploads.map((entry, i) => ({ ...entry, file: names[i] }));
  // An upload that breaks off leaves an empty file, which replaces nothing.
  const isEmpty = ({ path }: DownloadEntry): boolean =>
    lstatSync(pathOnDisk(path), { throwIfNoEntry: false })?.size === 0;
  const emptyFirst = [...renamed.filter(isEmpty), ...renamed.filter((each) => !isEmpty(each))];
  const newest = new Map(emptyFirst.map((entry) => [foldName(entry.file), entry]));
  return [...newest.values()].sort((a, b) => a.order - b.order);
}

/**
 * Returns a sentence for the instructor if an upload that nothing imports, such as `raft_final.ts`, may be a newer
 * version of the main file.
 */
function findNewerMainFile(
  entries: readonly DownloadEntry[],
  tree: LooseFiles,
  { files }: Submission,
): string | undefined {
  const main = entries.find(({ file }) => file === mainFileOf(files)?.name.split("/").at(-1));
  if (main === undefined) return undefined;
  const imported = files
    .flatMap(({ text }) => findRelativeSpecifiers(text))
    .map((path) => path.replace(/\.[jt]s$/, ""));
  const mainText = readTextOrEmpty(tree, [main.file]);
  const rival = entries.find(({ file, order }) => {
    // Skip the main file itself, older uploads, tests, documentation and type declarations.
    if (file === main.file || order < main.order || isTestFile(file) || /\.(md|d\.ts)$/.test(file)) return false;
    // Skip the files that the code imports, and JavaScript that was uploaded together with the main file.
    if (imported.includes(`./${file.replace(/\.[jt]s$/, "")}`) || (order === main.order && file.endsWith(".js")))
      return false;
    const text = readTextOrEmpty(tree, [file]);
    // For example `raft (2).txt`: the main file's name with another extension.
    const isRenamedMainFile = /^raft[-\d ()]*\.(?!ts$)/i.test(file) && !isDocument(file);
    // In a language with packages, the Raft may be declared in another file than the main one. That file isn't a second
    // version.
    const isHelper = languageOfFile(file) !== undefined && !isMainFile(file) && !declaresRaft(mainText);
    return text !== mainText && (isRenamedMainFile || (declaresRaft(text) && !isHelper));
  });
  return rival && `${showName(rival.file)} may be a newer version of ${showName(main.file)}.`;
}

function readLooseAttempt(uploads: readonly DownloadEntry[], labs: readonly string[]): Attempt {
  const entries = newestFiles(uploads);
  const path = new Map(entries.map((each) => [each.file, each.path]));
  const contents = collectForLabs(path, labs);
  const doubt = contents.doubt ?? findNewerMainFile(entries, new LooseFiles(path), contents);
  return { entries, path, order: entries.at(-1)!.order, contents: { ...contents, doubt } };
}

/**
 * Returns the attempts, newest first. If the platform doesn't say which loose files belong together, they count as one
 * attempt until a folder or an archive that may hold code is uploaded.
 */
export function groupIntoAttempts(entries: readonly DownloadEntry[], labs: readonly string[]): Attempt[] {
  const wholeAttempts = entries.filter(({ isWhole }) => isWhole).map((entry) => readWholeAttempt(entry, labs));
  const attemptsWithCode = wholeAttempts.filter(({ contents }) => contents.instead !== "documents");
  const loose = entries.filter(({ isWhole }) => !isWhole).sort((a, b) => a.order - b.order);
  const groups = Map.groupBy(
    loose,
    ({ attempt, order }) => attempt ?? attemptsWithCode.filter((end) => end.order < order).length,
  );
  return [...wholeAttempts, ...[...groups.values()].map((uploads) => readLooseAttempt(uploads, labs))].sort(
    (a, b) => b.order - a.order,
  );
}

/**
 * A submission's time is when its graded files last changed. So a report that a student adds after the deadline, or
 * the same code that she hands in again, doesn't make her work late.
 *
 * Returns the oldest attempt since which the graded files are the same. @param older newest first
 */
export function findFirstWithSameFiles(attempt: Attempt, older: readonly Attempt[]): Attempt {
  const { files } = attempt.contents;
  const differs = ({ order, contents }: Attempt): boolean => !(order > 0) || hashOf(contents.files) !== hashOf(files);
  const end = older.findIndex(differs);
  return (files.length > 0 && older.slice(0, end < 0 ? undefined : end).at(-1)) || attempt;
}

/**
 * Returns when an attempt's graded files last changed, or undefined if nothing says.
 *
 * @param last the submission's last grade. It may know of an attempt that the platform has overwritten since.
 */
export function timeOfFiles({ entries: [entry], contents }: Attempt, last: Grade | undefined): number | undefined {
  const { submittedAtMs = Infinity, changedAtMs, path } = entry;
  if (changedAtMs === undefined) return entry.submittedAtMs;
  const paths = changedAtMs.size === 0 ? [] : listFiles(path);
  const graded = contents.files.map(({ name }) => paths.filter((each) => `/${each}`.endsWith(`/${name}`)));
  // If a graded file came from an archive or was renamed, any file may be it that isn't plainly something else.
  const counted =
    graded.every(({ length }) => length > 0) && graded.length > 0
      ? graded.flat()
      : paths.filter((each) => !isDocument(each) && !isTestFile(each));
  const ownMs =
    counted.length === 0 ? submittedAtMs : Math.max(...counted.map((each) => changedAtMs.get(each) ?? submittedAtMs));
  const isGradedBefore = contents.files.length > 0 && last?.submissionHash === hashOf(contents.files);
  const timeMs = Math.min(ownMs, (isGradedBefore && last.uploadOrder) || Infinity);
  return Number.isFinite(timeMs) ? timeMs : undefined;
}

/**
 * The instructor can discard a student's attempt with `--match NAME=`, which assigns it to nobody, so that an earlier
 * attempt counts. This finds those attempts.
 *
 * Returns the names that a --match can use for just this entry or its attempt, rather than for all of its owner's work.
 */
export function namesOfAttempt({ name, attempt, alias, owner }: DownloadEntry): string[] {
  return [name, withoutArchiveEnding(name), attempt ?? alias ?? name].filter((each) => each !== owner);
}

/**
 * Returns the entries to discard. An entry without an earlier attempt to replace it stays, as a submission that counts
 * for nobody.
 *
 * @param entries those of one student or team
 */
export function findDiscarded(
  entries: readonly DownloadEntry[],
  isForNobody: (name: string) => boolean,
): DownloadEntry[] {
  const named = entries.filter((entry) => namesOfAttempt(entry).some(isForNobody));
  const others = entries.filter((entry) => !named.includes(entry) && !isLooseDocument(entry));
  // An unknown order is NaN, and `!(a > b)` then treats the other attempt as possibly earlier.
  return named.filter(({ order }) => others.some((other) => !(other.order > order)));
}
