/**
 * Checksums of files that the kit writes and later reads back. A result counts only if those files haven't changed.
 *
 * A process checks them before and after it reads the files, so a vanished copy is never mistaken for an empty
 * submission.
 */
import { createHash } from "node:crypto";
import { lstatSync, readdirSync, readFileSync, type Dirent } from "node:fs";
import { join, sep } from "node:path";

/**
 * The size limit for a hashed file. It is far larger than a whole submission, so the kit can't have written a larger
 * file.
 */
const BYTES_MAX = 16 * 1_048_576;

export interface HashedFile {
  /** The path relative to the folder, with forward slashes. */
  name: string;
  contents: string | Uint8Array;
}

interface ReadFile extends HashedFile {
  contents: Buffer;
}

/** Returns the SHA-256, in hex, of the files' names and contents in the given order. */
export function checksumOf(files: Iterable<HashedFile>): string {
  const hash = createHash("sha256");
  for (const { name, contents } of files) hash.update(`${name}\0${Buffer.byteLength(contents)}\0`).update(contents);
  return hash.digest("hex");
}

/** Returns a clause that describes how a folder changed, or undefined if it still matches the checksum. */
export function describeMismatch(folder: string, checksum: string | undefined): string | undefined {
  if (checksum === undefined) return undefined;
  try {
    return checksumOf(readFiles(folder)) === checksum ? undefined : "its files have changed";
  } catch (error) {
    const { code, path = "" } = error as NodeJS.ErrnoException;
    const name = path.startsWith(folder + sep) ? path.slice(folder.length + 1) : "its folder";
    return `${name} can't be read: ${code ?? (error as Error).message}`;
  }
}

/** Recursively lists all entries except folders, sorted in the same way as a submission's files. */
export function fileNamesUnder(folder: string): string[] {
  const listEntry = (entry: Dirent): string[] =>
    entry.isDirectory()
      ? fileNamesUnder(join(folder, entry.name)).map((name) => `${entry.name}/${name}`)
      : [entry.name];
  // Older Mac file systems return accented names in a different Unicode form than they were written in.
  return readdirSync(folder, { withFileTypes: true })
    .flatMap(listEntry)
    .map((name) => name.normalize("NFC"))
    .sort();
}

/** Returns a folder's files, or undefined if they can't be read or don't match the checksum. */
export function filesMatching(folder: string, checksum: string): ReadFile[] | undefined {
  try {
    const files = [...readFiles(folder)];
    return checksumOf(files) === checksum ? files : undefined;
  } catch {
    return undefined;
  }
}

function* readFiles(folder: string): Iterable<ReadFile> {
  for (const name of fileNamesUnder(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path);
    // Reading a named pipe would block.
    if (!found.isFile() || found.size > BYTES_MAX) throw new Error(`${name} is not one of the original files`);
    yield { name, contents: readFileSync(path) };
  }
}

/** A child process's reply when the files have changed. It says how. */
export interface ChecksumMismatch {
  filesChanged: string;
}

/** Runs `work` on a folder. The result counts only if the checksum matches both before and after. */
export async function withVerifiedFiles<T>(
  folder: string,
  checksum: string | undefined,
  work: () => T | Promise<T>,
): Promise<T | ChecksumMismatch> {
  const before = describeMismatch(folder, checksum);
  if (before !== undefined) return { filesChanged: before };
  const [done] = await Promise.allSettled([Promise.resolve().then(work)]);
  const after = describeMismatch(folder, checksum);
  if (after !== undefined) return { filesChanged: after };
  if (done.status === "rejected") throw done.reason;
  return done.value;
}

/** The command-line argument that means "no checksum". An empty argument is a checksum that matches nothing. */
const NO_CHECKSUM = "none";

export function checksumToArg(checksum: string | undefined): string {
  return checksum ?? NO_CHECKSUM;
}

export function checksumFromArg(word: string): string | undefined {
  return word === NO_CHECKSUM ? undefined : word;
}
