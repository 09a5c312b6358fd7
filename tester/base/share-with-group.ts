/** Keeps a folder that is shared with a group usable by all its members, whoever writes into it. */
import { chmodSync, lstatSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { GROUP, SETGID } from "./close-to-others";
import { ignoreMachineErrors } from "./machine-error";

/**
 * If the folder is shared, gives its group the same rights to all that was written into it since that time, on the
 * file system's clock. A umask usually withholds the right to write. Other users' files stay as they are.
 */
export function shareWithGroup(folder: string, sinceMs: number): void {
  const top = statSync(folder, { throwIfNoEntry: false });
  if (top === undefined || (top.mode & SETGID) === 0) return;
  const share = (path: string): void =>
    ignoreMachineErrors(() => {
      const own = lstatSync(path);
      // Only its owner may change a folder's mode, so its contents come first.
      if (own.isDirectory()) for (const name of readdirSync(path)) share(join(path, name));
      if (own.ctimeMs >= sinceMs && own.gid === top.gid && !own.isSymbolicLink())
        chmodSync(path, own.mode | ((own.mode >> 3) & top.mode & GROUP));
    });
  share(folder);
}
