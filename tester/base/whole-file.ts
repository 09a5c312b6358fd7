/**
 * Replaces a file atomically.
 *
 * It listens for no signal, so Ctrl-C ends the process at once. write-file-atomic listens during each write, to remove
 * its draft. Node runs a listener only between tasks, when that one is gone again, so the signal was lost.
 */
import { randomUUID } from "node:crypto";
import { chmodSync, chownSync, lstatSync, rmSync, writeFileSync, type Stats } from "node:fs";
import { dirname, join } from "node:path";
import { ignoreMachineErrors, withFile } from "./machine-error";
import { makeFolder } from "./make-folder";
import { rename } from "./platform/rename.cjs";

/**
 * Writes a file so that a kill or a full disk never leaves a part of it. A kill may leave the draft, whose name starts
 * with a dot, so that no command reads it. An existing path that isn't a regular file, such as a device or a pipe, is
 * written to directly.
 *
 * @param mode the permissions; by default, an existing file keeps its own
 */
export function writeWholeFile(file: string, text: string | Uint8Array, mode?: number): void {
  makeFolder(dirname(file));
  const existing = lstatSync(file, { throwIfNoEntry: false });
  withFile(file, () => {
    if (existing !== undefined && !existing.isFile()) return writeFileSync(file, text);
    const draft = join(dirname(file), `.draft-${randomUUID().slice(0, 8)}`);
    try {
      writeDraft(draft, text, mode ?? existing?.mode, existing);
      rename(draft, file);
    } catch (error) {
      ignoreMachineErrors(() => rmSync(draft));
      throw error;
    }
  });
}

/** Like {@link writeWholeFile}, for a file that the command can do without, such as a cache on a read-only disk. */
export function writeIfPossible(file: string, text: string | Uint8Array, mode?: number): void {
  ignoreMachineErrors(() => writeWholeFile(file, text, mode));
}

/** Some file systems have no owners or permissions, and only root can give a file away. */
function writeDraft(
  draft: string,
  text: string | Uint8Array,
  mode: number | undefined,
  owner: Stats | undefined,
): void {
  writeFileSync(draft, text, { flag: "wx", mode });
  if (owner !== undefined) ignoreMachineErrors(() => chownSync(draft, owner.uid, owner.gid));
  if (mode !== undefined) ignoreMachineErrors(() => chmodSync(draft, mode));
}
