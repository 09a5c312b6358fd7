/** An in-memory `node:fs`. It holds the kit's files and the submission. */

/** Empty, because nothing opens a file with flags in the browser. */
export const constants = {};

const files = new Map<string, string>();

const normalizeSlashes = (path: string): string => `/${path}`.replace(/\/+/g, "/").replace(/(.)\/$/, "$1");

/** Returns the paths of the files in a folder, at any depth. */
function filesIn(folder: string): string[] {
  return [...files.keys()].filter((name) => name.startsWith(`${normalizeSlashes(folder)}/`));
}

function notFoundError(path: string): Error {
  return Object.assign(new Error(`no such file or folder: ${path}`), { code: "ENOENT" });
}

export function existsSync(path: string): boolean {
  return files.has(normalizeSlashes(path)) || filesIn(path).length > 0;
}

/** As in Node, this returns bytes unless the caller names an encoding. */
export function readFileSync(path: string, encoding?: "utf8"): string | Uint8Array {
  const text = files.get(normalizeSlashes(path));
  if (text === undefined) throw notFoundError(path);
  return encoding === undefined ? new TextEncoder().encode(text) : text;
}

export function writeFileSync(path: string, text: string): void {
  files.set(normalizeSlashes(path), text);
}

export function statSync(path: string): { isFile: () => boolean } {
  if (!existsSync(path)) throw notFoundError(path);
  return { isFile: () => files.has(normalizeSlashes(path)) };
}

/** There are no symbolic links. */
export const realpathSync = normalizeSlashes;

/** Does nothing: a folder exists as soon as it contains a file. */
export const mkdirSync = (): void => undefined;

export function rmSync(folder: string): void {
  for (const name of filesIn(folder)) files.delete(name);
}

/** Returns the names in a folder, or an empty list if the folder doesn't exist. */
export function readdirSync(folder: string): string[] {
  return [...new Set(filesIn(folder).map((name) => name.slice(normalizeSlashes(folder).length + 1).split("/")[0]))];
}
