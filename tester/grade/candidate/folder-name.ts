/**
 * Turns a submission's name into a folder name that is safe on every file system, for use in the grader's output
 * folder.
 */
import { sha256 } from "../../base/platform/sha256";

/** The maximum length of a file name made from a submission's name. Some file systems allow only 255 bytes. */
const NAME_MAX = 80;

/** File names that Windows reserves. */
const RESERVED = /^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i;

export function withHash(sanitized: string, name: string): string {
  return `${sanitized.replace(/^\.+|\.+$/g, "_").toLowerCase()}-${sha256([name]).slice(0, 8)}`;
}

/**
 * Returns a portable folder name for a submission. A safe name is used unchanged. Any other name is sanitized, and gets
 * eight hex digits of its SHA-256 to keep it unique. `nul.txt` keeps its reserved `nul.`, to match existing grades
 * folders.
 */
export function folderName(name: string): string {
  const sanitized = name
    .normalize("NFC")
    .slice(0, NAME_MAX)
    .replace(/[^\p{L}\p{M}\p{N}._-]/gu, "_");
  const isPlain =
    sanitized === name &&
    /^[\x21-\x7e]+$/.test(name) &&
    !/^\.|\.$/.test(name) &&
    !RESERVED.test(name) &&
    name === name.toLowerCase();
  return isPlain ? name : withHash(sanitized, name);
}
