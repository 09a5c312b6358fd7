import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { isFolder } from "./disk";

/**
 * Creates a folder and its parents. `mkdirSync` with `recursive` would loop forever on a file system such as /proc,
 * which reports a missing parent although the parent exists.
 */
export function makeFolder(path: string): void {
  try {
    mkdirSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST" && isFolder(path)) return;
    if (code !== "ENOENT" || isFolder(dirname(path))) throw error;
    makeFolder(dirname(path));
    mkdirSync(path);
  }
}
