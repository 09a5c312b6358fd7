/** Locks an output folder, so that two commands can't write into it at once. */
import { closeSync, fstatSync, ftruncateSync, openSync, readFileSync, rmSync, statSync, writeSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, resolve } from "node:path";
import * as z from "zod";
import { tryParseJson } from "./text/json";
import { ignoreMachineErrors, withFile } from "./machine-error";
import { shareWithGroup } from "./share-with-group";
import { UsageError } from "./usage-error";

/** The lock's holder, as recorded in the lock file. */
const holderSchema = z.object({
  pid: z.int(),
  host: z.string().regex(/^[\w.-]{1,255}$/),
  /** When the lock was taken, in ISO 8601 format. */
  since: z.string().refine((time) => !Number.isNaN(Date.parse(time))),
});

/**
 * The maximum number of attempts to lock. An attempt fails if the previous holder removes the file just after we open
 * it.
 */
const TRIES_MAX = 100;
/**
 * An operating system lock on a folder. Only one process can hold it, and it is released even if that process
 * crashes. The file's contents only tell users who the holder is.
 *
 * It covers the whole file, because macOS can't lock a part of one. So on Windows, where no other process can read a
 * locked file, the holder stays unnamed.
 *
 * We don't use proper-lockfile. It replaces a stale lock in two steps, so two processes can hold it, and a killed
 * command blocks the next for seconds.
 */
export class FolderLock {
  private readonly takenMs: number;

  private constructor(
    private readonly file: string,
    private readonly descriptor: number,
    /** A warning if locking isn't available, in which case nothing prevents a second command from using the folder. */
    readonly notice?: string,
  ) {
    // A killed command leaves its lock file behind, so this also covers what it wrote.
    this.takenMs = fstatSync(descriptor).birthtimeMs;
    shareWithGroup(dirname(file), this.takenMs);
  }

  /** @throws UsageError if another process holds the lock */
  static take(file: string): FolderLock {
    for (let tries = 1; ; tries++) {
      const descriptor = withFile(file, () => openSync(file, "a+"));
      try {
        const lock = FolderLock.lockOpenFile(file, descriptor);
        // Retry if the previous holder has removed the file, because another process could create and lock a new one.
        if (isSameFile(file, descriptor) || tries === TRIES_MAX) return lock;
        closeSync(descriptor);
      } catch (error) {
        closeSync(descriptor);
        throw error;
      }
    }
  }

  private static lockOpenFile(file: string, descriptor: number): FolderLock {
    const answer = tryLock(descriptor);
    if (typeof answer === "string") return new FolderLock(file, descriptor, answer);
    if (!answer) throw new UsageError(describeHolder(file));
    if (isSameFile(file, descriptor)) writeHolder(descriptor);
    return new FolderLock(file, descriptor);
  }

  /** In a shared folder, it first hands what the command wrote to the group. */
  release(): void {
    shareWithGroup(dirname(this.file), this.takenMs);
    if (isSameFile(this.file, this.descriptor)) rmSync(this.file, { force: true });
    closeSync(this.descriptor);
  }
}

/** Returns whether we got the lock, or a warning if the machine or the file system doesn't support locks. */
function tryLock(descriptor: number): boolean | string {
  try {
    // oxlint-disable-next-line typescript/no-require-imports -- native code, loaded where it is needed
    const { tryLock } = require("fs-native-extensions") as { tryLock(fd: number): boolean };
    return tryLock(descriptor);
  } catch (error) {
    const { code = "no such library" } = error as { code?: string };
    // On Windows, this is how the library says that the lock is held.
    if (code === "EBUSY") return false;
    return `The output folder can't be locked on this machine (${code}). Make sure that no other command writes to it.`;
  }
}

/** Returns whether the path still refers to the open file. */
function isSameFile(file: string, descriptor: number): boolean {
  const found = statSync(file, { throwIfNoEntry: false });
  const open = fstatSync(descriptor);
  return found !== undefined && found.ino === open.ino && found.dev === open.dev;
}

/** Writes our identity into the lock file. A full disk is ignored, because the lock works anyway. */
function writeHolder(descriptor: number): void {
  const holder = { pid: process.pid, host: hostname(), since: new Date().toISOString() };
  ignoreMachineErrors(() => {
    ftruncateSync(descriptor, 0);
    writeSync(descriptor, `${JSON.stringify(holder)}\n`);
  });
}

function describeHolder(file: string): string {
  // The file may be unreadable, empty, incomplete or in another format.
  const holder = holderSchema.safeParse(tryParseJson(ignoreMachineErrors(() => readFileSync(file, "utf8")) ?? "")).data;
  const who =
    holder === undefined
      ? "Another command is writing into this folder"
      : `Process ${holder.pid} on ${holder.host} has been writing into this folder since ${holder.since}`;
  return `${who} (it holds ${resolve(file)}): wait for it to finish, or stop it.`;
}
