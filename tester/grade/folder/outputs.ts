/**
 * The files that raftlab wrote into a graded folder. outputs.json lists them with their hashes, so that a later command can
 * remove its own files and no others, and can tell that somebody has edited one.
 */
import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import * as z from "zod";
import { sha256 } from "../../base/platform/sha256";
import { withFile } from "../../base/machine-error";
import { jsonFile, parsedJson } from "../../base/text/json";
import { writeWholeFile } from "../../base/whole-file";
import type { Earlier } from "./earlier";
import { MEMORY_FILE } from "./memory-file";

/** Texts by their path in the folder, with slashes. */
export type OutputFiles = ReadonlyMap<string, string>;

/** SHA-256 by path, hex; `null` for a file that was written before there was a list. */
export type Written = ReadonlyMap<string, string | null>;

const LIST_FILE = "outputs.json";
const FORMAT = "raftlab/outputs/1";

export const GRADES_FILE = "grades.json";
export const GRADEBOOK_FILE = "gradebook.csv";
/** The gradebook under its older name. A folder that has it keeps getting it. */
export const CANVAS_FILE = "canvas.csv";

/** The files with the whole class's numbers. If one of them changes, all are kept. */
const TABLES = [GRADES_FILE, "grades.csv", GRADEBOOK_FILE, CANVAS_FILE];

const listSchema = z.object({
  format: z.literal(FORMAT),
  files: z.record(z.string().regex(/^(?!.*(^|\/)\.\.(\/|$))[^/\\:][^\\:]*$/), z.string()),
});

/** Returns the folder's list, or undefined if it has none that can be read. No path in it leads out of the folder. */
export function listedOutputs(folder: string): Written | undefined {
  const read = listSchema.safeParse(parsedJson(bytesOf(join(folder, LIST_FILE))?.toString("utf8") ?? ""));
  return read.success ? new Map(Object.entries(read.data.files)) : undefined;
}

/** Returns undefined for anything but a plain file. */
function bytesOf(file: string): Buffer | undefined {
  return existsSync(file) && lstatSync(file).isFile() ? withFile(file, () => readFileSync(file)) : undefined;
}

/** The outputs of one folder. */
export class Outputs {
  /** @param inputs files that the command reads, which stay even if they have an output's name */
  constructor(
    private readonly folder: string,
    private written: Written,
    private readonly earlier: Earlier,
    private readonly inputs: readonly string[] = [],
  ) {}

  /**
   * Makes `files` the folder's outputs, in their order. It removes every outdated file before it writes a new one, so a
   * command that is killed leaves files missing, and never old numbers beside new ones.
   * @returns the paths that were kept in `earlier` because raftlab didn't write them like this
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
    for (const path of [...tables, ...edited]) this.earlier.copy(path);
    // These two say how to go on, so each stays until its successor takes its place.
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

  /** Removes the draft that a killed command left of a file, and the folders that are empty without the file. */
  private tidy(path: string): void {
    if (existsSync(join(this.folder, `${path}.new`))) this.remove(`${path}.new`);
    for (let above = dirname(path); above !== "."; above = dirname(above)) removeIfEmpty(join(this.folder, above));
  }
}

export function removeIfEmpty(folder: string): void {
  if (existsSync(folder) && lstatSync(folder).isDirectory() && readdirSync(folder).length === 0) rmdirSync(folder);
}
