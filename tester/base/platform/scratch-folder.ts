/**
 * Temporary folders. They may hold a whole class's submissions, and a killed process can't delete its own. So a
 * folder's name says which process made it, and the next process deletes those whose process has ended.
 */
import { lstatSync, mkdtempSync, readdirSync, readlinkSync, realpathSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { removeAll } from "../disk";
import { ignoreMachineErrors, systemCode } from "../machine-error";
import { sha256 } from "./sha256";

/** The folders that this process has already cleared of abandoned ones. */
const swept = new Set<string>();

/** Calls `use` with an empty temporary folder, and deletes the folder afterwards, even after an error. */
export async function inScratchFolder<Result>(use: (folder: string) => Result | Promise<Result>): Promise<Result> {
  const folder = makeScratchFolder();
  try {
    return await use(folder);
  } finally {
    removeAll(folder);
  }
}

/** Returns an empty temporary folder that only this user can read. The caller deletes it. */
export function makeScratchFolder(): string {
  const parent = realpathSync(tmpdir());
  const prefix = `raftlab-${processTableId()}-`;
  const folder = mkdtempSync(join(parent, `${prefix}${process.pid}-`));
  if (!swept.has(parent)) removeAbandoned(parent, prefix, lstatSync(folder).uid);
  swept.add(parent);
  return folder;
}

/** Machines and containers may share a temporary folder, but a process id means something only in one of them. */
function processTableId(): string {
  const namespace = ignoreMachineErrors(() => readlinkSync("/proc/self/ns/pid")) ?? "";
  return sha256([hostname(), namespace]).slice(0, 8);
}

function removeAbandoned(parent: string, prefix: string, uid: number): void {
  const pattern = new RegExp(`^${prefix}(\\d{1,9})-\\w{6}$`);
  for (const name of ignoreMachineErrors(() => readdirSync(parent)) ?? []) {
    const pid = pattern.exec(name)?.[1];
    if (pid === undefined || !hasEnded(Number(pid))) continue;
    const folder = join(parent, name);
    ignoreMachineErrors(() => {
      if (lstatSync(folder).uid === uid) removeAll(folder);
    });
  }
}

export function hasEnded(pid: number): boolean {
  try {
    // Signal 0 only asks whether the process exists.
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return systemCode(error) === "ESRCH";
  }
}
