/** The class folder that `raftlab download` keeps up to date from any source, and its writes, each by one rename. */
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isFolder, listFolder, removeAll } from "../base/disk";
import { FolderLock } from "../base/folder-lock";
import { withFile } from "../base/machine-error";
import { makeFolder } from "../base/make-folder";
import { rename } from "../base/platform/rename.cjs";
import { sha256 } from "../base/platform/sha256";
import { makePrivateFolder } from "../base/private-files";
import { UsageError } from "../base/usage-error";
import { writeUserPath } from "../base/user-path";
import { writeWholeFile } from "../base/whole-file";
import { CLASS_FILE, EARLIER_FOLDER, parseClassFile, type ClassFile } from "../grade/platforms/downloaded/class-file";
import { isSystemFile } from "../submission/file-name";

const LOCK_FILE = ".download.lock";
/** Where a file is until it is whole. A student's file may have any name, so her folder is no place for it. */
const INCOMING_FOLDER = ".download";
/** What a first download writes before its class file. */
const FIRST_FILES = /^\.(download|gitignore)/;

/** The same limit that the grader has for one tarball. */
const SUBMISSION_BYTES_MAX = 128 * 2 ** 20;

export const TOO_LARGE = `a submission may have at most ${SUBMISSION_BYTES_MAX / 2 ** 20} MiB`;

/** Returns the files within the limit. The smaller ones count first, so that a video never keeps the code out. */
export function withinLimit<File extends { sizeBytes: number }>(files: readonly File[]): Set<File> {
  let totalBytes = 0;
  const bySize = files.toSorted((a, b) => a.sizeBytes - b.sizeBytes);
  return new Set(bySize.filter(({ sizeBytes }) => (totalBytes += sizeBytes) <= SUBMISSION_BYTES_MAX));
}

/** Returns where an attempt goes once a newer one replaces it. A download that resumes finds it there. */
export function earlierFolderOf(folder: string, version: string): string {
  return `${EARLIER_FOLDER}/${folder}.${sha256([version]).slice(0, 8)}`;
}

/** Returns what the last download wrote, if there was one. @throws UsageError if the folder is in other use */
export function readClassFolder(out: string, url: string): ClassFile | undefined {
  const file = join(out, CLASS_FILE);
  const previous = existsSync(file) ? parseClassFile(readFileSync(file, "utf8"), file) : undefined;
  if (previous !== undefined && previous.url !== url)
    throw new UsageError(`${out} has another assignment, ${previous.url}. Give each assignment its own folder.`);
  const others = listFolder(out).filter((name) => !FIRST_FILES.test(name) && !isSystemFile(name));
  if (previous === undefined && (others.length > 0 || (existsSync(out) && !isFolder(out))))
    throw new UsageError(`${out} isn't empty, and raftlab download didn't write it. Choose a new folder.`);
  return previous;
}

/** @throws UsageError if the folder is in other use, or if another download is writing into it */
export async function withClassFolder<T>(
  out: string,
  url: string,
  update: (previous: ClassFile | undefined) => Promise<T>,
): Promise<T> {
  readClassFolder(out, url);
  writeUserPath(out, () => makePrivateFolder(out));
  const lock = FolderLock.take(join(out, LOCK_FILE));
  try {
    return await update(readClassFolder(out, url));
  } finally {
    removeAll(join(out, INCOMING_FOLDER));
    lock.release();
  }
}

/** Returns a new path in the class folder, which is removed when the download ends. */
export function draftPath(): string {
  return join(INCOMING_FOLDER, randomUUID());
}

export function move(out: string, from: string, to: string): void {
  makeFolder(dirname(join(out, to)));
  withFile(join(out, to), () => rename(join(out, from), join(out, to)));
}

/** Moves a submission's folder to the earlier attempts. It replaces nothing there. */
export function setAside(out: string, folder: string, target: string): void {
  move(out, folder, existsSync(join(out, target)) ? `${target}-${randomUUID()}` : target);
}

export function put(out: string, path: string, content: string | Uint8Array): void {
  const draft = draftPath();
  writeWholeFile(join(out, draft), content);
  move(out, draft, path);
}
