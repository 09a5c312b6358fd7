/** Writes a command's output files into a folder, and never overwrites a file that the user has changed. */
import { existsSync, lstatSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { without } from "./lists";
import { sortBy } from "./sort-by";
import { listFew } from "./text/few";
import { isFile, removeAll } from "./disk";
import { FolderLock } from "./folder-lock";
import { BUILT } from "./outputs";
import { readFiles, readTextOrEmpty } from "./read-text";
import { withFile } from "./machine-error";
import { sha256 } from "./platform/sha256";
import { makeFolder } from "./make-folder";
import { writeUserPath } from "./user-path";
import { UsageError } from "./usage-error";
import { rename } from "./platform/rename.cjs";

/** File contents, keyed by relative path with forward slashes. */
export type FolderContents = ReadonlyMap<string, Buffer>;

/** Hexadecimal SHA-256 checksums, keyed by path. */
type Sums = ReadonlyMap<string, string>;

/** The file that lists the checksum of each written file. `sha256sum -c SHA256SUMS` verifies them. */
export const SUMS = "SHA256SUMS";

const MAX_FILES_IN_MESSAGE = 5;

/** The new files are written here first, so a full disk or a kill leaves the old ones, and none is cut short. */
const DRAFTS = `${BUILT}/drafts`;

/**
 * Stops other commands from writing into a folder, which needn't exist. Returns the function that ends this.
 *
 * @throws UsageError if one is writing there
 */
export function lockOutput(folder: string): () => void {
  checkFolderIsUsable(folder, { force: true });
  const isNew = !existsSync(folder);
  const lock = writeUserPath(folder, () => {
    makeFolder(join(folder, BUILT));
    return FolderLock.take(join(folder, BUILT, "writing.lock"));
  });
  return () => {
    lock.release();
    removeIfEmpty(join(folder, BUILT));
    if (isNew) removeIfEmpty(folder);
  };
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // It has other files.
  }
}

/** Returns those of these files that are as an earlier run wrote them. */
export function readWrittenFiles(folder: string, paths: readonly string[]): FolderContents {
  const sums = readTextOrEmpty(folder, SUMS).split(/\r?\n/);
  const found = paths.filter((path) => isFile(join(folder, path)));
  const files = [...readFiles(folder, found)];
  return new Map(files.filter(([path, bytes]) => sums.includes(`${sha256([bytes])}  ${path}`)));
}

/** Returns the text of {@link SUMS}. It is sorted by path, so that equal contents give equal text. */
export function formatChecksums(contents: FolderContents): string {
  return sortBy(contents, ([path]) => path)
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
  if (force || readdirSync(folder).every((name) => name === BUILT)) return;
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
 * Decides whether a file that differs from its new version is replaced or removed.
 *
 * @param isAsWritten whether it is as the previous run wrote it
 */
export type ReplacementRule = (path: string, bytes: Buffer, isAsWritten: boolean) => boolean;

/**
 * One update of a folder. It compares the current files with the previous run's checksums and with the new contents.
 */
class Update {
  private readonly previousSums: Sums;

  constructor(
    private readonly folder: string,
    private readonly contents: FolderContents,
    private readonly mayReplace: ReplacementRule = (_path, _bytes, isAsWritten) => isAsWritten,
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
    const drafts = join(this.folder, DRAFTS);
    const files = new Map([...this.contents, [SUMS, Buffer.from(formatChecksums(this.contents))]]);
    removeAll(drafts);
    try {
      for (const [path, bytes] of files) writeFile(join(drafts, path), bytes);
      const obsolete = without(this.previousSums.keys(), this.contents.keys());
      for (const path of obsolete) if (this.isReplaceable(path, path)) this.remove(path);
      const changed = this.listChanged();
      for (const path of this.contents.keys()) if (!changed.includes(path)) this.putInPlace(path);
      const kept = changed.map((path) => this.preserveUserFile(path));
      this.putInPlace(SUMS);
      return kept;
    } finally {
      removeAll(drafts);
      removeIfEmpty(dirname(drafts));
    }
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
    this.putInPlace(path, beside);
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
    const isAsWritten = sha256([bytes]) === this.previousSums.get(path);
    return place === path ? this.mayReplace(path, bytes, isAsWritten) : isAsWritten;
  }

  private putInPlace(path: string, place = path): void {
    const file = join(this.folder, place);
    makeFolder(dirname(file));
    withFile(file, () => rename(join(this.folder, DRAFTS, path), file));
  }
}

function writeFile(file: string, bytes: Buffer): void {
  makeFolder(dirname(file));
  // npm makes a package's command executable, and git would count that as a change.
  const mode = bytes.subarray(0, 2).toString() === "#!" ? 0o777 : 0o666;
  withFile(file, () => writeFileSync(file, bytes, { mode }));
}

/**
 * Writes `contents` and their {@link SUMS} into `folder`. With `force`, the folder doesn't have to be empty: files from
 * an earlier run are replaced, and all others are kept. A file that the user has changed is kept, and its new version
 * is written next to it. `mayReplace` can decide otherwise. The caller holds {@link lockOutput}.
 *
 * @returns the changed files, and one SHA-256 hash for all of `contents`
 */
export function updateFolder(
  folder: string,
  contents: FolderContents,
  options: { force?: boolean; mayReplace?: ReplacementRule },
): { hash: string; kept: UserChangedFile[] } {
  checkFolderIsUsable(folder, options);
  const kept = writeUserPath(folder, () => new Update(folder, contents, options.mayReplace).write());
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
  const unlock = lockOutput(folder);
  try {
    const changed = writeUserPath(folder, () => new Update(folder, contents).listChanged());
    if (changed.length > 0)
      throw new UsageError(
        `Nothing was written, because files were changed in ${folder}: ${listFew(changed, MAX_FILES_IN_MESSAGE)}. Move them, or choose another folder.`,
      );
    updateFolder(folder, contents, options);
  } finally {
    unlock();
  }
}
