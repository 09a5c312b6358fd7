import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";

/** Returns the absolute path with symlinks resolved. The last components need not exist. */
export function realPath(path: string): string {
  // Use the native version, because Node's JavaScript one collapses `link/..` before it follows the link.
  if (existsSync(path)) return realpathSync.native(path);
  return dirname(path) === path ? path : join(realPath(dirname(path)), basename(path));
}

/** Whether a path is this folder or is inside it, after symlinks are resolved. */
export function isWithin(folder: string, path: string): boolean {
  const relativePath = relative(realPath(folder), realPath(path));
  return relativePath.split(sep)[0] !== ".." && !isAbsolute(relativePath);
}
