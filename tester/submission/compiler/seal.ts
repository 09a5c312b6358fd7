/** A seal is a hash of files that the kit writes and later reads back. A result counts only if those files haven't changed. */
import { createHash } from "node:crypto";
import { lstatSync, readdirSync, readFileSync, type Dirent } from "node:fs";
import { join, sep } from "node:path";

/** The size limit for a sealed file. It is far larger than a whole submission, so the kit can't have written a larger file. */
const BYTES_MAX = 16 * 1_048_576;

export interface SealedFile {
  /** The path relative to the sealed folder, with forward slashes. */
  name: string;
  contents: string | Uint8Array;
}

/** Returns the SHA-256, in hex, of the files' names and contents in the given order. */
export function sealOf(files: Iterable<SealedFile>): string {
  const hash = createHash("sha256");
  for (const { name, contents } of files) hash.update(`${name}\0${Buffer.byteLength(contents)}\0`).update(contents);
  return hash.digest("hex");
}

/** Returns a clause that describes how a sealed folder changed, or undefined if it still matches the seal. */
export function breachOf(folder: string, seal: string): string | undefined {
  try {
    return sealOf(filesIn(folder)) === seal ? undefined : "its files have changed";
  } catch (error) {
    const { code, path = "" } = error as NodeJS.ErrnoException;
    const name = path.startsWith(folder + sep) ? path.slice(folder.length + 1) : "its folder";
    return `${name} can't be read: ${code ?? (error as Error).message}`;
  }
}

/** Recursively lists all entries except folders, sorted in the same way as a submission's files. */
export function sealedNames(folder: string): string[] {
  const below = (entry: Dirent): string[] =>
    entry.isDirectory() ? sealedNames(join(folder, entry.name)).map((name) => `${entry.name}/${name}`) : [entry.name];
  // Older Mac file systems return accented names in a different Unicode form than they were written in.
  return readdirSync(folder, { withFileTypes: true })
    .flatMap(below)
    .map((name) => name.normalize("NFC"))
    .sort();
}

function* filesIn(folder: string): Iterable<SealedFile> {
  for (const name of sealedNames(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path);
    // Reading a named pipe would block.
    if (!found.isFile() || found.size > BYTES_MAX) throw new Error(`${name} is not one of the original files`);
    yield { name, contents: readFileSync(path) };
  }
}

/** A child process's reply when the files have changed. It says how. */
export interface Unsealed {
  unsealed: string;
}

/** Runs `work` on a sealed folder. The result counts only if the seal is intact both before and after. */
export async function underSeal<T>(
  folder: string,
  seal: string | undefined,
  work: () => T | Promise<T>,
): Promise<T | Unsealed> {
  const breach = (): string | undefined => (seal === undefined ? undefined : breachOf(folder, seal));
  const before = breach();
  if (before !== undefined) return { unsealed: before };
  const [done] = await Promise.allSettled([Promise.resolve().then(work)]);
  const after = breach();
  if (after !== undefined) return { unsealed: after };
  if (done.status === "rejected") throw done.reason;
  return done.value;
}

/** The command-line argument that means "no seal". An empty argument is a seal that matches nothing. */
const NO_SEAL = "unsealed";

export function wordOfSeal(seal: string | undefined): string {
  return seal ?? NO_SEAL;
}

export function sealFromWord(word: string): string | undefined {
  return word === NO_SEAL ? undefined : word;
}
