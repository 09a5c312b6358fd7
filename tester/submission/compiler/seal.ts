/** The seal of files that the kit wrote itself and reads again: a result counts only if the files stayed as they were. */
import { createHash } from "node:crypto";
import { lstatSync, readdirSync, readFileSync, type Dirent } from "node:fs";
import { join, sep } from "node:path";

/** Far more than the files of a submission have together: what is larger was put there by somebody else. */
const BYTES_MAX = 16 * 1_048_576;

/** One of the files. */
export interface SealedFile {
  /** From the sealed folder, with slashes. */
  name: string;
  contents: string | Uint8Array;
}

/** SHA-256 of files, names and contents, in their order, hex. */
export function sealOf(files: Iterable<SealedFile>): string {
  const hash = createHash("sha256");
  for (const { name, contents } of files) hash.update(`${name}\0${Buffer.byteLength(contents)}\0`).update(contents);
  return hash.digest("hex");
}

/** Says in a clause how a sealed folder changed; `undefined` where it holds these files and nothing else. */
export function breachOf(folder: string, seal: string): string | undefined {
  try {
    return sealOf(filesIn(folder)) === seal ? undefined : "its files have changed";
  } catch (error) {
    const { code, path = "" } = error as NodeJS.ErrnoException;
    const name = path.startsWith(folder + sep) ? path.slice(folder.length + 1) : "its folder";
    return `${name} can't be read: ${code ?? (error as Error).message}`;
  }
}

/** All that lies in a folder and below it, but for the folders themselves. Sorted, as a submission's files are. */
export function sealedNames(folder: string): string[] {
  const below = (entry: Dirent): string[] =>
    entry.isDirectory() ? sealedNames(join(folder, entry.name)).map((name) => `${entry.name}/${name}`) : [entry.name];
  // An older disk of a Mac returns accents in another form than they were written in.
  return readdirSync(folder, { withFileTypes: true })
    .flatMap(below)
    .map((name) => name.normalize("NFC"))
    .sort();
}

function* filesIn(folder: string): Iterable<SealedFile> {
  for (const name of sealedNames(folder)) {
    const path = join(folder, name);
    const found = lstatSync(path);
    // A pipe would be waited for.
    if (!found.isFile() || found.size > BYTES_MAX) throw new Error(`${name} is not one of the original files`);
    yield { name, contents: readFileSync(path) };
  }
}

/** A child's answer where the seal is broken, and why. */
export interface Unsealed {
  unsealed: string;
}

/** Works on a sealed folder. The result counts only if the seal was whole before and after. */
export async function underSeal<T>(
  folder: string,
  seal: string | undefined,
  work: () => T | Promise<T>,
): Promise<T | Unsealed> {
  const breach = (): string | undefined => (seal === undefined ? undefined : breachOf(folder, seal));
  const before = breach();
  if (before !== undefined) return { unsealed: before };
  const done = await Promise.resolve()
    .then(work)
    .then(
      (value) => ({ value }),
      (error: unknown) => ({ error }),
    );
  const after = breach();
  if (after !== undefined) return { unsealed: after };
  if ("error" in done) throw done.error;
  return done.value;
}

/** A seal on a command line: a word for none. */
const NO_SEAL = "unsealed";

export function wordOfSeal(seal: string | undefined): string {
  return seal ?? NO_SEAL;
}

export function sealFromWord(word: string): string | undefined {
  return word === NO_SEAL ? undefined : word;
}
