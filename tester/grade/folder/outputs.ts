/**
 * Tracks the files that raftlab wrote into a grades folder. outputs.json lists them with their hashes, so that a later
 * command removes only its own files, and can detect edits. Replaced
 * files are backed up in `earlier/N`.
 *
 * Swapping in a whole new folder wouldn't work: instructors keep their own files there, and Windows can't rename an
 * open folder.
 */
import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  copyFileSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as z from "zod";
import { unique } from "../../base/lists";
import { isFile, listFolder } from "../../base/disk";
import { formatJsonFile, tryParseJson } from "../../base/text/json";
import { makeFolder } from "../../base/make-folder";
import { sha256 } from "../../base/platform/sha256";
import { ignoreMachineErrors, withFile } from "../../base/machine-error";
import { rename } from "../../base/platform/rename.cjs";
import { MEMORY_FILE } from "./memory-file";
import { folderName } from "../candidate/folder-name";
import { olderFolderName } from "./upgrade/older-names";
import { submissionNamesOf, type GradesFile } from "../result";

const BACKUPS_FOLDER = "earlier";

/** One command's backup folder. It is created with the next free number when the first file is backed up. */
export class Backup {
  /** The backup folder, or undefined if nothing has been backed up. */
  path: string | undefined;

  constructor(private readonly folder: string) {}

  copy(path: string): void {
    const place = this.prepareDestination(path);
    if (!existsSync(place)) withFile(place, () => copyFileSync(join(this.folder, path), place));
  }

  /** Moves a file or a folder into the backup, under `path`. */
  move(from: string, path: string): void {
    const place = this.prepareDestination(path);
    withFile(place, () => rename(from, place));
  }

  private prepareDestination(path: string): string {
    this.path ??= this.nextBackupFolder();
    const place = join(this.path, path);
    makeFolder(dirname(place));
    return place;
  }

  private nextBackupFolder(): string {
    const all = join(this.folder, BACKUPS_FOLDER);
    const numbers = listFolder(all)
      .filter((name) => /^\d{1,9}$/.test(name))
      .map(Number);
    return join(all, String(Math.max(0, ...numbers) + 1));
  }
}

/** File contents by relative path, with forward slashes. */
type OutputFiles = ReadonlyMap<string, string | Uint8Array>;

/** The SHA-256 of each file in hex, by path. `null` marks a file whose hash nothing recorded. */
export type WrittenHashes = ReadonlyMap<string, string | null>;

const LIST_FILE = "outputs.json";
const FORMAT = "raftlab/outputs/1";
/** Ends the name of a draft. No file of the instructor's has it. */
const DRAFT = ".raftlab-draft";

export const GRADES_FILE = "grades.json";
export const GRADEBOOK_FILE = "gradebook.csv";
/** The gradebook's old file name. It is still written in folders that already have it. */
export const CANVAS_FILE = "canvas.csv";

/** The files with the whole class's grades. If one of them changes, all are backed up. */
const GRADE_TABLES = [GRADES_FILE, "grades.csv", GRADEBOOK_FILE, CANVAS_FILE];

const listSchema = z.object({
  format: z.literal(FORMAT),
  files: z.record(z.string().regex(/^(?!.*(^|\/)\.\.(\/|$))[^/\\:][^\\:]*$/), z.string()),
});

/** Reads outputs.json. Returns undefined if it is missing or invalid, or has a path that leads out of the folder. */
export function readOutputList(folder: string): WrittenHashes | undefined {
  const read = listSchema.safeParse(tryParseJson(readIfFile(join(folder, LIST_FILE))?.toString("utf8") ?? ""));
  return read.success ? new Map(Object.entries(read.data.files)) : undefined;
}

/** Returns a file's contents, or undefined if the path isn't a regular file. */
function readIfFile(file: string): Buffer | undefined {
  return existsSync(file) && lstatSync(file).isFile() ? withFile(file, () => readFileSync(file)) : undefined;
}

export class Outputs {
  /** @param inputs files that the command reads; they aren't removed even if they have an output's name */
  constructor(
    private readonly folder: string,
    private written: WrittenHashes,
    private readonly backup: Backup,
    private readonly inputs: readonly string[],
  ) {}

  /**
   * Makes `files` the folder's outputs. It writes them all as drafts first, so a full disk changes nothing. It then
   * removes the outdated files, so a killed command may leave files missing, but never mixes old and new grades.
   *
   * @param onReady is called between these steps, with the outdated paths
   * @returns the paths that were backed up because someone else wrote or edited them
   */
  replace(files: OutputFiles, onReady?: (outdated: readonly string[]) => void): string[] {
    const next = new Map([...files].map(([path, text]) => [path, sha256([text])]));
    const onDisk = this.hashExistingFiles([...this.written.keys(), ...next.keys()]);
    const isInput = (path: string): boolean => this.inputs.some((file) => resolve(file) === resolve(this.folder, path));
    const outdated = [...onDisk.keys()].filter((path) =>
      next.has(path) ? next.get(path) !== onDisk.get(path) : !isInput(path),
    );
    const edited = outdated.filter((path) => path !== MEMORY_FILE && !this.isAsWritten(path, onDisk.get(path)!));
    const hasOldGrades = outdated.some((path) => GRADE_TABLES.includes(path));
    const tables = hasOldGrades ? [...GRADE_TABLES, MEMORY_FILE].filter((path) => onDisk.has(path)) : [];
    const list = formatJsonFile({ format: FORMAT, files: Object.fromEntries(next) });
    const drafts = new Map<string, string | Uint8Array>([
      [LIST_FILE, list],
      ...[...files].filter(([path]) => onDisk.get(path) !== next.get(path)),
    ]);
    try {
      for (const [path, text] of drafts) this.writeDraft(path, text);
      for (const path of [...tables, ...edited]) this.backup.copy(path);
      onReady?.(outdated);
    } catch (error) {
      for (const path of drafts.keys()) ignoreMachineErrors(() => this.cleanUp(path));
      throw error;
    }
    // An interrupted grading needs these two files to resume, so they are overwritten but never removed.
    for (const path of outdated) if (path !== GRADES_FILE && path !== MEMORY_FILE) this.remove(path);
    for (const path of this.written.keys()) if (!next.has(path)) this.cleanUp(path);
    for (const [path, text] of drafts) this.commitDraft(path, text);
    this.written = next;
    return edited;
  }

  private writeDraft(path: string, text: string | Uint8Array): void {
    const file = join(this.folder, path);
    makeFolder(dirname(file));
    withFile(file, () => writeFileSync(file + DRAFT, text));
  }

  /** Renames the draft to the output's name. If that is a link or a device, it stays and is written to instead. */
  private commitDraft(path: string, text: string | Uint8Array): void {
    const file = join(this.folder, path);
    if (lstatSync(file, { throwIfNoEntry: false })?.isFile() ?? true) return rename(file + DRAFT, file);
    this.remove(path + DRAFT);
    withFile(file, () => writeFileSync(file, text));
  }

  private hashExistingFiles(paths: readonly string[]): Map<string, string> {
    const found = unique(paths).flatMap((path): [string, string][] => {
      const bytes = readIfFile(join(this.folder, path));
      return bytes === undefined ? [] : [[path, sha256([bytes])]];
    });
    return new Map(found);
  }

  private isAsWritten(path: string, hash: string): boolean {
    return this.written.get(path) === null || this.written.get(path) === hash;
  }

  private remove(path: string): void {
    const file = join(this.folder, path);
    withFile(file, () => rmSync(file, { force: true }));
  }

  /** Removes a file's leftover temporary copy, and any of its parent folders that are now empty. */
  private cleanUp(path: string): void {
    if (isFile(join(this.folder, path + DRAFT))) this.remove(path + DRAFT);
    for (let above = dirname(path); above !== "."; above = dirname(above)) removeIfEmpty(join(this.folder, above));
  }
}

export function removeIfEmpty(folder: string): void {
  if (existsSync(folder) && lstatSync(folder).isDirectory() && readdirSync(folder).length === 0) rmdirSync(folder);
}

export const JOURNAL_FILE = "journal.jsonl";

/** Returns whether a file or folder name was derived from a submission's name. */
export type IsOfSubmission = (name: string) => boolean;

/** Returns a predicate that matches every submission that was ever graded into the folder. */
export function makeSubmissionNameMatcher(folder: string, before: GradesFile | undefined): IsOfSubmission {
  const graded = submissionNamesOf(before?.grades ?? []);
  const staged = before?.provenance?.submissions.map(({ name }) => name) ?? [];
  const names = [...graded, ...staged, ...namesInJournal(join(folder, JOURNAL_FILE))];
  const known = new Set([...names.map(folderName), ...names.map(olderFolderName)]);
  return (name) => known.has(name);
}

const lineSchema = z.object({ submission: z.string() });

function namesInJournal(file: string): string[] {
  const lines = isFile(file) ? readFileSync(file, "utf8").split("\n") : [];
  return lines.flatMap((line) => lineSchema.safeParse(tryParseJson(line)).data?.submission ?? []);
}

/** Returns the path of the gradebook that the folder wrote last, if it is still there. */
export function findWrittenGradebook(folder: string, written: WrittenHashes): string | undefined {
  return [GRADEBOOK_FILE, CANVAS_FILE]
    .filter((name) => written.has(name))
    .map((name) => join(folder, name))
    .find(isFile);
}
