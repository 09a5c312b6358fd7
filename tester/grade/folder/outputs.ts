/**
 * Tracks the files that raftlab wrote into a grades folder. outputs.json lists them with their hashes, so that a later
 * command removes only its own files, and can detect edits.
 */
import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as z from "zod";
import { sha256 } from "../../base/platform/sha256";
import { withFile } from "../../base/machine-error";
import { jsonFile, parsedJson } from "../../base/text/json";
import { writeWholeFile } from "../../base/whole-file";
import type { Backup } from "./backup";
import { MEMORY_FILE } from "./memory-file";

/** File contents by relative path, with forward slashes. */
export type OutputFiles = ReadonlyMap<string, string>;

/** The SHA-256 of each file in hex, by path. `null` marks a file from a version without outputs.json. */
export type WrittenHashes = ReadonlyMap<string, string | null>;

const LIST_FILE = "outputs.json";
const FORMAT = "raftlab/outputs/1";

export const GRADES_FILE = "grades.json";
export const GRADEBOOK_FILE = "gradebook.csv";
/** The gradebook's old file name. It is still written in folders that already have it. */
export const CANVAS_FILE = "canvas.csv";

/** The files with the whole class's grades. If one of them changes, all are backed up. */
const TABLES = [GRADES_FILE, "grades.csv", GRADEBOOK_FILE, CANVAS_FILE];

const listSchema = z.object({
  format: z.literal(FORMAT),
  files: z.record(z.string().regex(/^(?!.*(^|\/)\.\.(\/|$))[^/\\:][^\\:]*$/), z.string()),
});

/** Reads outputs.json. Returns undefined if it is missing or invalid, or has a path that leads out of the folder. */
export function listedOutputs(folder: string): WrittenHashes | undefined {
  const read = listSchema.safeParse(parsedJson(bytesOf(join(folder, LIST_FILE))?.toString("utf8") ?? ""));
  return read.success ? new Map(Object.entries(read.data.files)) : undefined;
}

/** Returns a file's contents, or undefined if the path isn't a regular file. */
function bytesOf(file: string): Buffer | undefined {
  return existsSync(file) && lstatSync(file).isFile() ? withFile(file, () => readFileSync(file)) : undefined;
}

export class Outputs {
  /** @param inputs files that the command reads; they aren't removed even if they have an output's name */
  constructor(
    private readonly folder: string,
    private written: WrittenHashes,
    private readonly backup: Backup,
    private readonly inputs: readonly string[] = [],
  ) {}

  /**
   * Writes `files` in order, as the folder's new outputs. It removes outdated files first, so a killed command may
   * leave files missing, but never mixes old and new grades.
   *
   * @returns the paths that were backed up because someone else wrote or edited them
   */
  replace(files: OutputFiles): string[] {
    const next = new Map([...files].map(([path, text]) => [path, sha256([text])]));
    const there = this.hashesOf([...this.written.keys(), ...next.keys()]);
    const isInput = (path: string): boolean => this.inputs.some((file) => resolve(file) === resolve(this.folder, path));
    const outdated = [...there.keys()].filter((path) =>
      next.has(path) ? next.get(path) !== there.get(path) : !isInput(path),
    );
    const edited = outdated.filter((path) => path !== MEMORY_FILE && !this.isAsWritten(path, there.get(path)!));
    const hasOldGrades = outdated.some((path) => TABLES.includes(path));
    const tables = hasOldGrades ? [...TABLES, MEMORY_FILE].filter((path) => there.has(path)) : [];
    for (const path of [...tables, ...edited]) this.backup.copy(path);
    // An interrupted grading needs these two files to resume, so they are overwritten but never removed.
    for (const path of outdated) if (path !== GRADES_FILE && path !== MEMORY_FILE) this.remove(path);
    for (const path of this.written.keys()) if (!next.has(path)) this.tidy(path);
    writeWholeFile(join(this.folder, LIST_FILE), jsonFile({ format: FORMAT, files: Object.fromEntries(next) }));
    this.written = next;
    for (const [path, text] of files)
      if (there.get(path) !== next.get(path)) writeWholeFile(join(this.folder, path), text);
    return edited;
  }

  private hashesOf(paths: readonly string[]): Map<string, string> {
    const found = [...new Set(paths)].flatMap((path): [string, string][] => {
      const bytes = bytesOf(join(this.folder, path));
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
  private tidy(path: string): void {
    if (existsSync(join(this.folder, `${path}.new`))) this.remove(`${path}.new`);
    for (let above = dirname(path); above !== "."; above = dirname(above)) removeIfEmpty(join(this.folder, above));
  }
}

export function removeIfEmpty(folder: string): void {
  if (existsSync(folder) && lstatSync(folder).isDirectory() && readdirSync(folder).length === 0) rmdirSync(folder);
}
