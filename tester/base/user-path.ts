/** Reads and writes paths that the user typed, and reports a bad path as a usage error. */
import { writeWholeFile } from "./whole-file";
import { readTextFile } from "./platform/text-file";
import { systemCode } from "./machine-error";
import { UsageError } from "./usage-error";

/**
 * The error codes that indicate a bad path from the user. Any other code, such as that for a full disk, is a machine
 * error.
 */
const BAD_PATH_CODES: ReadonlySet<string> = new Set([
  "ENOENT",
  "ENOTDIR",
  "EISDIR",
  "EEXIST",
  "EACCES",
  "EPERM",
  "ENAMETOOLONG",
  "ELOOP",
  "EINVAL",
]);

/** Runs a write to a path that the user gave. @throws UsageError if that path can't be written */
export function writeUserPath<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    const code = systemCode(error);
    if (code === undefined || !BAD_PATH_CODES.has(code)) throw error;
    throw new UsageError(`${path} can't be written: ${(error as Error).message}.`);
  }
}

/** Like {@link writeWholeFile}, for a path that the user gave. @throws UsageError if it can't be written */
export function writeUserFile(file: string, text: string | Uint8Array, mode?: number): void {
  writeUserPath(file, () => writeWholeFile(file, text, mode));
}

/** Reads a text file that the user named, in any supported encoding. @throws UsageError */
export function readUserText(path: string, limitBytes: number): string {
  return readTextFile(path, limitBytes).text;
}
