/** Where version 0.1 put a submission's files in a graded folder. */
import { sha256 } from "../../base/platform/sha256";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { folderName } from "../intake/folder-name";

/**
 * Returns a submission's folder name in version 0.1, which replaced all non-ASCII letters. ASCII names haven't changed.
 */
export function olderFolderName(name: string): string {
  if (/^[ -~]*$/.test(name)) return folderName(name);
  const kept = name.replace(/[^A-Za-z0-9._-]/g, "_").slice(0, 80);
  const tail = sha256([name]).slice(0, 8);
  return `${kept.replace(/^\.+|\.+$/g, "_").toLowerCase()}-${tail}`;
}

/** Returns a submission's folder in `parent`, under its current or its old name, or undefined if there is none. */
export function folderWithin(parent: string, submission: string): string | undefined {
  return [folderName(submission), olderFolderName(submission)]
    .map((name) => join(parent, name))
    .find((folder) => existsSync(folder));
}
