import { lstatSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { withFile } from "./machine-error";
import { makeFolder } from "./make-folder";

/**
 * Writes a file atomically, so that a kill or a full disk never leaves a partial file. An existing path that isn't a
 * regular file, such as a device or a pipe, is written to directly.
 */
export function writeWholeFile(file: string, text: string | Uint8Array): void {
  makeFolder(dirname(file));
  const existing = lstatSync(file, { throwIfNoEntry: false });
  if (existing !== undefined && !existing.isFile()) return withFile(file, () => writeFileSync(file, text));
  const draft = `${file}.new`;
  try {
    withFile(file, () => writeFileSync(draft, text));
    renameSync(draft, file);
  } catch (error) {
    discard(draft);
    throw error;
  }
}

function discard(draft: string): void {
  try {
    rmSync(draft, { force: true });
  } catch {
    // Ignore this error: the problem that prevented the write may also prevent deleting the temporary file.
  }
}
