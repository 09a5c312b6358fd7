/** Keeps a private file or folder from the other users of the machine. */
import { chmodSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { ignoreMachineErrors } from "./machine-error";

export const GROUP = 0o070;
const OTHERS = 0o007;
/** A folder with this bit is shared with its group on purpose, as with a course's TAs. */
export const SETGID = 0o2000;

/**
 * Takes all permissions from others, and from the group unless it shares the folder: on macOS, all users are in one
 * group. A path stays as it is if it is missing, a device or another user's.
 */
export function closeToOthers(path: string): void {
  ignoreMachineErrors(() => {
    const own = statSync(path);
    const parent = statSync(dirname(resolve(path)));
    // Root works for another user here, as in a container, and that user must be able to read the result.
    if (process.getuid?.() === 0 && (parent.uid !== 0 || own.uid !== 0)) return;
    if (!own.isFile() && !own.isDirectory()) return;
    const isShared = ((own.isDirectory() ? own : parent).mode & SETGID) !== 0;
    const closed = own.mode & ~(isShared ? OTHERS : GROUP | OTHERS);
    if (closed !== own.mode) chmodSync(path, closed);
  });
}
