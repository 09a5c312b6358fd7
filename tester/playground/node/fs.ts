/** Files in memory: what the kit reads, the submission, and what a report leaves behind. */

/** Flags for opening a file, which nothing does here. */
export const constants = {};

const files = new Map<string, string>();

const slashed = (path: string): string => `/${path}`.replace(/\/+/g, "/").replace(/(.)\/$/, "$1");

function isFolder(path: string): boolean {
  return [...files.keys()].some((name) => name.startsWith(`${slashed(path)}/`));
}

function missing(path: string): Error {
  return Object.assign(new Error(`there is no ${path}`), { code: "ENOENT" });
}

export function existsSync(path: string): boolean {
  return files.has(slashed(path)) || isFolder(path);
}

/** As in Node, it returns bytes unless an encoding is named. */
export function readFileSync(path: string, encoding?: "utf8"): string | Uint8Array {
  const text = files.get(slashed(path));
  if (text === undefined) throw missing(path);
  return encoding === undefined ? new TextEncoder().encode(text) : text;
}

export function writeFileSync(path: string, text: string): void {
  files.set(slashed(path), text);
}

export function statSync(path: string): { isFile: () => boolean } {
  if (!existsSync(path)) throw missing(path);
  return { isFile: () => files.has(slashed(path)) };
}

/** There are no links. */
export const realpathSync = slashed;

/** A folder is there once it has a file. */
export const mkdirSync = (): void => undefined;

/** Deletes what lies in a folder. */
export function rmSync(folder: string): void {
  for (const name of files.keys()) if (name.startsWith(`${slashed(folder)}/`)) files.delete(name);
}

/** The names in a folder; none where there is no such folder. */
export function readdirSync(folder: string): string[] {
  const inside = [...files.keys()].filter((name) => name.startsWith(`${slashed(folder)}/`));
  return [...new Set(inside.map((name) => name.slice(slashed(folder).length + 1).split("/")[0]))];
}
