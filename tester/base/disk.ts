/** Looks at and removes files and folders that may not exist. */
import { existsSync, readdirSync, rmSync, statSync } from "node:fs";

/** Returns whether the path is a regular file. A pipe doesn't count, because it can be read only once. */
export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

export function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Returns the names in a folder, or none if the path isn't one. */
export function listFolder(folder: string): string[] {
  return isFolder(folder) ? readdirSync(folder) : [];
}

/** Removes a file, or a folder with everything in it, if it exists. */
export function removeAll(path: string): void {
  rmSync(path, { recursive: true, force: true });
}
