import { folderName, withHash } from "../../candidate/folder-name";

/**
 * Returns a submission's folder name in version 0.1, which replaced all non-ASCII letters. ASCII names haven't changed.
 */
export function olderFolderName(name: string): string {
  if (/^[ -~]*$/.test(name)) return folderName(name);
  return withHash(name.replace(/[^A-Za-z0-9._-]/g, "_").slice(0, 80), name);
}
