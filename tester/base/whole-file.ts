import { lstatSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { withFile } from "./machine-error";
import { makeFolder } from "./make-folder";

/**
 * Writes a file atomically, so that a kill or a full disk never leaves a partial file. A kill may leave the draft,
 * `FILE.NUMBER`. An existing path that isn't a regular file, such as a device or a pipe, is written to directly.
 */
export function writeWholeFile(file: string, text: string | Uint8Array, mode?: number): void {
  makeFolder(dirname(file));
  const existing = lstatSync(file, { throwIfNoEntry: false });
  const write = (path: string): void => writeFileSync(path, text);
  withFile(file, () => {
    if (existing !== undefined && !existing.isFile()) return write(file);
    // oxlint-disable-next-line typescript/no-require-imports -- most processes write nothing, and needn't load it
    const { sync: writeAtomically } = require("write-file-atomic") as typeof import("write-file-atomic");
    // The library hooks this signal while it writes. Without a listener of ours, a file size limit would then be fatal.
    if (process.listenerCount("SIGXFSZ") === 0) process.on("SIGXFSZ", () => undefined);
    // We fill the draft, because the library takes a write that a full disk cut short for a whole one.
    writeAtomically(file, "", { tmpfileCreated: write, fsync: false, mode });
  });
}
