/** Writes a command's output files into a folder, and never overwrites a file that the user has changed. */
import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { few } from "./text/few";
import { withFile } from "./machine-error";
import { sha256 } from "./platform/sha256";
import { makeFolder } from "./make-folder";
import { writeUserPath } from "./user-path";
import { UsageError } from "./usage-error";

/** File contents, keyed by relative path with forward slashes. */
export type FolderContents = ReadonlyMap<string, Buffer>;

/** Hexadecimal SHA-256 checksums, keyed by path. */
type Sums = ReadonlyMap<string, string>;

/** The file that lists the checksum of each written file. `sha256sum -c SHA256SUMS` verifies them. */
export const SUMS = "SHA256SUMS";

const MAX_FILES_IN_MESSAGE = 5;

/** Returns the text of {@link SUMS}. It is sorted by path, so that equal contents give equal text. */
export function formatChecksums(contents: FolderContents): string {
  return [...contents]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([path, bytes]) => `${sha256([bytes])}  ${path}\n`)
    .join("");
}

/**
 * Returns the checksums that an earlier run of the same command wrote.
 *
 * @throws UsageError if the checksum file lists none of this command's files, which means that another program wrote it
 */
function readPreviousChecksums(folder: string, contents: FolderContents): Sums {
  const file = join(folder, SUMS);
  if (!existsSync(file)) return new Map();
  const lines = [...readFileSync(file, "utf8").matchAll(/^([0-9a-f]{64}) {2}(.+)$/gm)];
  if (!lines.some(([, , path]) => contents.has(path)))
    throw new UsageError(`${file} lists files that this command doesn't write. Choose another folder.`);
  // We never write a path that leads out of the folder, so ignore such lines.
  const inside = lines.filter(([, , path]) => !path.split(/[/\\]/).includes("..") && !path.startsWith("/"));
  return new Map(inside.map(([, sum, path]) => [path, sum]));
}

/** @throws UsageError if the path is a file, or if the folder isn't empty and `force` isn't set */
export function checkFolderIsUsable(folder: string, { force = false }: { force?: boolean }): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory()) throw new UsageError(`${folder} is a file. Choose an empty or new folder.`);
  if (force || readdirSync(folder).length === 0) return;
  throw new UsageError(
    `${folder} is not empty. Choose another folder, or use --force to replace what an earlier run wrote there. Other files will be kept.`,
  );
}

/** A file that the user has changed, and that is therefore not overwritten. */
export interface UserChangedFile {
  path: string;
  /** If the kit's new version of the file was written next to the user's, its path. */
  beside?: string;
}

/**
 * One update of a folder. It compares the current files with the previous run's checksums and with the new contents.
 */
class Update {
  private readonly previousSums: Sums;

  constructor(
    private readonly folder: string,
    private readonly contents: FolderContents,
    private readonly isGivenOnce: (path: string) => boolean = () => false,
  ) {
    this.previousSums = readPreviousChecksums(folder, contents);
  }

  /** Returns the sorted paths of the files that the user has changed. */
  listChanged(): string[] {
    const paths = new Set([...this.previousSums.keys(), ...this.contents.keys()]);
    return [...paths].filter((path) => !this.isReplaceable(path, path)).sort();
  }

  /** Writes all files except the changed ones. The checksums come last, so that an interrupted run can be repeated. */
  write(): UserChangedFile[] {
    const obsolete = [...this.previousSums.keys()].filter((path) => !this.contents.has(path));
    for (const path of obsolete) if (this.isReplaceable(path, path)) this.remove(path);
    const changed = this.listChanged();
    for (const [path, bytes] of this.contents) if (!changed.includes(path)) this.writeFile(path, bytes);
    const kept = changed.map((path) => this.preserveUserFile(path));
    this.writeFile(SUMS, Buffer.from(formatChecksums(this.contents)));
    return kept;
  }

  /** Removes a file, and any parent folders that become empty. */
  private remove(path: string): void {
    rmSync(join(this.folder, path), { force: true });
    for (let above = dirname(path); above !== "."; above = dirname(above)) {
      const folder = join(this.folder, above);
      if (!lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() || readdirSync(folder).length > 0) return;
      rmdirSync(folder);
    }
  }

  /**
   * Leaves the user's version of a file alone. If the kit's version has changed too, writes it next to it as
   * `PATH.new`.
   */
  private preserveUserFile(path: string): UserChangedFile {
    const bytes = this.contents.get(path);
    if (bytes === undefined || sha256([bytes]) === this.previousSums.get(path)) return { path };
    let beside = `${path}.new`;
    while (!this.isReplaceable(beside, path)) beside += ".new";
    this.writeFile(beside, bytes);
    return { path, beside };
  }

  /**
   * Whether `place` is unused, or holds an unmodified version of `path`. A symlink or a folder there is never replaced.
   */
  private isReplaceable(place: string, path: string): boolean {
    const file = join(this.folder, place);
    const found = lstatSync(file, { throwIfNoEntry: false });
    if (found === undefined) return true;
    if (!found.isFile()) return false;
    const bytes = readFileSync(file);
    if (this.contents.get(path)?.equals(bytes)) return true;
    // The file is as the previous run wrote it. It may be replaced, unless it is one that the user gets only once.
    return sha256([bytes]) === this.previousSums.get(path) && !(place === path && this.isGivenOnce(path));
  }

  private writeFile(path: string, bytes: Buffer): void {
    const file = join(this.folder, path);
    makeFolder(dirname(file));
    // npm makes a package's command executable, and git would count that as a change.
    const mode = bytes.subarray(0, 2).toString() === "#!" ? 0o777 : 0o666;
    withFile(file, () => writeFileSync(file, bytes, { mode }));
  }
}

/**
 * Writes `contents` and their {@link SUMS} into `folder`. With `force`, the folder doesn't have to be empty: files from
 * an earlier run are replaced, and all others are kept. A file that the user has changed is kept, and its new version
 * is written next to it. A file that `isGivenOnce` selects is kept even if it is unchanged here, as the user may have
 * edited it in a clone.
 *
 * @returns the changed files, and one SHA-256 hash for all of `contents`
 */
export function updateFolder(
  folder: string,
  contents: FolderContents,
  options: { force?: boolean; isGivenOnce?: (path: string) => boolean },
): { hash: string; kept: UserChangedFile[] } {
  checkFolderIsUsable(folder, options);
  const kept = writeUserPath(folder, () => new Update(folder, contents, options.isGivenOnce).write());
  return { hash: sha256([formatChecksums(contents)]), kept };
}

/**
 * Like `updateFolder`, but writes all files or none. Use it for files that belong together, such as programs and
 * answers.
 *
 * @throws UsageError if the user has changed one of them
 */
export function writeFolder(folder: string, contents: FolderContents, options: { force?: boolean }): void {
  checkFolderIsUsable(folder, options);
  writeUserPath(folder, () => {
    const update = new Update(folder, contents);
    const changed = update.listChanged();
    if (changed.length > 0)
      throw new UsageError(
        `Nothing was written, because files were changed in ${folder}: ${few(changed, MAX_FILES_IN_MESSAGE).join(", ")}. Move them, or choose another folder.`,
      );
    update.write();
  });
}
