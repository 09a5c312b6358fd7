/** Writes a command's files into a folder, and never destroys one that somebody changed. */
import { createHash } from "node:crypto";
import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { few } from "./text/few";
import { withFile } from "./machine-error";
import { makeFolder } from "./make-folder";
import { writeTyped } from "./typed-path";
import { UsageError } from "./usage-error";

/** Contents by path, with slashes, relative to the folder. */
export type Contents = ReadonlyMap<string, Buffer>;

/** SHA-256 by path, hex. */
type Sums = ReadonlyMap<string, string>;

/** What was written, and the SHA-256 of each: `sha256sum -c SHA256SUMS` compares. */
export const SUMS = "SHA256SUMS";

/** Most changed files that a refusal names. */
const NAMED_MAX = 5;

function sha256(contents: Buffer): string {
  return createHash("sha256").update(contents).digest("hex");
}

/** The text of {@link SUMS}: sorted by path, so that the same contents have the same. */
export function sumsOf(contents: Contents): string {
  return [...contents]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, bytes]) => `${sha256(bytes)}  ${path}\n`)
    .join("");
}

/**
 * What an earlier run of the same command wrote there.
 * @throws UsageError if the sums are somebody else's: they name none of the files that this command writes
 */
function writtenBefore(folder: string, contents: Contents): Sums {
  const file = join(folder, SUMS);
  if (!existsSync(file)) return new Map();
  const lines = [...readFileSync(file, "utf8").matchAll(/^([0-9a-f]{64}) {2}(.+)$/gm)];
  if (!lines.some(([, , path]) => contents.has(path)))
    throw new UsageError(`${file} lists files that this command doesn't write. Name another folder.`);
  // A path that leads out of the folder was not written by us.
  const inside = lines.filter(([, , path]) => !path.split(/[/\\]/).includes("..") && !path.startsWith("/"));
  return new Map(inside.map(([, sum, path]) => [path, sum]));
}

/** @throws UsageError if the folder holds something, and that was not said to be all right */
export function checkFree(folder: string, { force = false }: { force?: boolean }): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw new UsageError(`${folder} is a file. Name a folder that is empty or new.`);
  if (force || readdirSync(folder).length === 0) return;
  throw new UsageError(
    `${folder} is not empty. Name another folder, or use --force to replace what an earlier run wrote there. Other files in it stay.`,
  );
}

/** A file that somebody changed, and that stays as it is. */
export interface KeptFile {
  path: string;
  /** Where its new version lies; absent if there is no new version. */
  beside?: string;
}

/** One run's work on a folder: it compares what lies there with what was written before, and with what is written now. */
class Update {
  private readonly before: Sums;

  constructor(
    private readonly folder: string,
    private readonly contents: Contents,
    private readonly isGivenOnce: (path: string) => boolean = () => false,
  ) {
    this.before = writtenBefore(folder, contents);
  }

  /** The paths at which somebody's own work lies, sorted. */
  changed(): string[] {
    const paths = new Set([...this.before.keys(), ...this.contents.keys()]);
    return [...paths].filter((path) => !this.isReplaceable(path, path)).sort();
  }

  /** Writes everything but the changed files. The sums come last, so that a run that was cut short can be repeated. */
  write(): KeptFile[] {
    const obsolete = [...this.before.keys()].filter((path) => !this.contents.has(path));
    for (const path of obsolete) if (this.isReplaceable(path, path)) this.remove(path);
    const changed = this.changed();
    for (const [path, bytes] of this.contents) if (!changed.includes(path)) this.writeFile(path, bytes);
    const kept = changed.map((path) => this.keep(path));
    this.writeFile(SUMS, Buffer.from(sumsOf(this.contents)));
    return kept;
  }

  /** Removes a file, and the folders that this leaves empty. */
  private remove(path: string): void {
    rmSync(join(this.folder, path), { force: true });
    for (let above = dirname(path); above !== "."; above = dirname(above)) {
      const folder = join(this.folder, above);
      if (!lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() || readdirSync(folder).length > 0) return;
      rmdirSync(folder);
    }
  }

  private keep(path: string): KeptFile {
    const bytes = this.contents.get(path);
    if (bytes === undefined || sha256(bytes) === this.before.get(path)) return { path };
    let beside = `${path}.new`;
    while (!this.isReplaceable(beside, path)) beside += ".new";
    this.writeFile(beside, bytes);
    return { path, beside };
  }

  /** Whether `place` holds nothing, or a version of `path` that a run wrote. A link or a folder is somebody's own. */
  private isReplaceable(place: string, path: string): boolean {
    const file = join(this.folder, place);
    const found = lstatSync(file, { throwIfNoEntry: false });
    if (found === undefined) return true;
    if (!found.isFile()) return false;
    const bytes = readFileSync(file);
    if (this.contents.get(path)?.equals(bytes)) return true;
    return sha256(bytes) === this.before.get(path) && !(place === path && this.isGivenOnce(path));
  }

  private writeFile(path: string, bytes: Buffer): void {
    const file = join(this.folder, path);
    makeFolder(dirname(file));
    withFile(file, () => writeFileSync(file, bytes));
  }
}

/**
 * Writes `contents` into `folder`, and beside them their {@link SUMS}. With `force` the folder may hold something: what an
 * earlier run wrote is replaced, and all else stays. A changed file stays too, and gets its new version beside it.
 * So does a file for which `isGivenOnce` holds, changed or not: people may have changed it in clones of the folder.
 * @returns the changed files, and the SHA-256 of the sums, hex: one number for all of `contents`
 */
export function updateFolder(
  folder: string,
  contents: Contents,
  options: { force?: boolean; isGivenOnce?: (path: string) => boolean },
): { hash: string; kept: KeptFile[] } {
  checkFree(folder, options);
  const kept = writeTyped(folder, () => new Update(folder, contents, options.isGivenOnce).write());
  return { hash: sha256(Buffer.from(sumsOf(contents))), kept };
}

/**
 * The same for files that only make sense together, such as programs and their key: it writes all of them or none.
 * @throws UsageError if somebody changed one of them
 */
export function writeFolder(folder: string, contents: Contents, options: { force?: boolean }): void {
  checkFree(folder, options);
  writeTyped(folder, () => {
    const update = new Update(folder, contents);
    const changed = update.changed();
    if (changed.length > 0)
      throw new UsageError(
        `Nothing was written, because somebody changed files in ${folder}: ${few(changed, NAMED_MAX).join(", ")}. Move them away, or name another folder.`,
      );
    update.write();
  });
}
