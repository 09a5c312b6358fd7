import { lstatSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { withFile } from "./machine-error";
import { makeFolder } from "./make-folder";

/**
 * Writes a file that is there whole or not at all, whoever looks, and whenever we are killed or the disk is full. What is
 * there and is no plain file, a device or a pipe, is written to and not replaced.
 */
export function writeWholeFile(file: string, text: string | Uint8Array): void {
  makeFolder(dirname(file));
  const there = lstatSync(file, { throwIfNoEntry: false });
  if (there !== undefined && !there.isFile()) return withFile(file, () => writeFileSync(file, text));
  const draft = `${file}.new`;
  try {
    withFile(file, () => writeFileSync(draft, text));
    renameSync(draft, file);
  } catch (error) {
    discard(draft);
    throw error;
  }
}

/** Removes what a full disk has left of a draft. */
function discard(draft: string): void {
  try {
    rmSync(draft, { force: true });
  } catch {
    // What keeps it from being written may keep it from being removed.
  }
}
