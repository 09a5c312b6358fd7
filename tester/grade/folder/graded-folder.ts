/**
 * Opens a grades folder, the output folder of `raftlab grade`: loads what earlier commands saved there, takes the lock,
 * and protects the old copies of the submissions until the new grades are written.
 */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { type RememberedOptions, MEMORY_FILE, readMemoryFile, formatMemoryFile } from "./memory-file";
import { inferSavedOptions } from "./upgrade/inferred-options";
import { readWrittenOutputs } from "./upgrade/older-layout";
import {
  GRADES_FILE,
  type WrittenHashes,
  makeSubmissionNameMatcher,
  type IsOfSubmission,
  type Backup,
} from "./outputs";
import { FolderLock } from "../../base/folder-lock";
import type { GradesFile } from "../result";
import { closeToOthers } from "../../base/close-to-others";
import { isFile, isFolder, removeAll } from "../../base/disk";
import { MachineError } from "../../base/fault";
import { projectRoot } from "../../base/kit-root";
import { isWithin } from "../../base/real-path";
import { UsageError } from "../../base/usage-error";
import { makeFolder } from "../../base/make-folder";
import { keepOutOfGit, makePrivateFolder } from "../../base/private-files";
import { withFile } from "../../base/machine-error";
import { writeUserPath } from "../../base/user-path";
import { writeWholeFile } from "../../base/whole-file";
import { rename } from "../../base/platform/rename.cjs";
import { readGradesFile, hasGrades } from "./grades-file";
import { type Listener, noteLines, warning } from "../listener";
import { OptionError } from "../options";

/** What earlier commands left in a grades folder. */
export interface EarlierGrading {
  /** The previous grades. Absent if no grading has finished in the folder. */
  before: GradesFile | undefined;
  /** The folder's saved options. */
  memory: RememberedOptions | undefined;
  /** The files that raftlab wrote there, with their hashes. */
  written: WrittenHashes;
  isOfSubmission: IsOfSubmission;
}

/**
 * Reads a folder without changing it. The folder need not exist.
 *
 * @param dropped the options that the command sets or forgets, whose saved values may be invalid
 * @throws MachineError
 */
export function readEarlierGrading(out: string, listener: Listener, dropped: readonly string[] = []): EarlierGrading {
  const recorded = readMemoryFile(out, dropped);
  const before = readPreviousGrades(out, recorded !== undefined, listener);
  const isOfSubmission = makeSubmissionNameMatcher(out, before);
  const written = readWrittenOutputs(out, before);
  const memory = recorded ?? (before && inferSavedOptions(before, out, [...written.keys()]));
  return { before, memory, written, isOfSubmission };
}

/** Reads the previous grades. A damaged grades.json isn't fatal, because grading again is the way to repair it. */
function readPreviousGrades(out: string, hasMemory: boolean, listener: Listener): GradesFile | undefined {
  try {
    return hasGrades(out) ? readGradesFile(out) : undefined;
  } catch (error) {
    if (!(error instanceof MachineError)) throw error;
    warning(listener).note(`The grades.json in ${out} is damaged. It will be backed up and replaced.`);
    if (!hasMemory)
      warning(listener).note("The folder has no other record of its options, so only those on the command line apply.");
    return undefined;
  }
}

/** Creates the grades folder. @throws UsageError if the path can't be such a folder */
export function createOutputFolder(out: string): void {
  if (existsSync(out) && !isFolder(out))
    throw new OptionError((nameOf) => `${nameOf("out")} ${out} is a file. Choose an empty or new folder.`);
  if (isWithin(out, projectRoot()))
    throw new OptionError(
      (nameOf) => `${nameOf("out")} ${out} contains the course and its salt. Give the grades a folder of their own.`,
    );
  writeUserPath(out, () => makePrivateFolder(out));
}

/** Returns a text that changes whenever a command writes options or grades into the folder. */
export function revisionOf(out: string): string {
  const files = [MEMORY_FILE, GRADES_FILE].map((name) => join(out, name));
  return files
    .filter(isFile)
    .map((file) => statSync(file))
    .map(({ ino, size, mtimeMs }) => [ino, size, mtimeMs])
    .join();
}

/**
 * Saves the options early, so that an interrupted first grading can resume. Later gradings save them with the grades.
 */
export function saveFirstOptions(out: string, memory: RememberedOptions): void {
  if (!hasGrades(out)) writeWholeFile(join(out, MEMORY_FILE), formatMemoryFile(memory, out));
}

/** A grades folder that a command is using. It is locked, and its old copies of the submissions are set aside. */
export class LockedFolder {
  readonly copies: SubmissionCopies;
  private readonly lock: FolderLock;

  /**
   * @param revision the folder's {@link revisionOf} before the command read it, if it did so without the lock
   * @throws UsageError if another grader holds the lock, or has changed the folder since
   */
  constructor(out: string, listener: Listener, revision?: string) {
    keepOutOfGit(out);
    closeToOthers(out);
    this.lock = FolderLock.take(join(out, "lock"));
    try {
      if (revision !== undefined && revision !== revisionOf(out))
        throw new UsageError(`Another grader has just written into ${out}. Run the command again.`);
      noteLines(this.lock.notice, listener);
      this.copies = new SubmissionCopies(out);
    } catch (error) {
      this.lock.release();
      throw error;
    }
  }

  /** Releases the lock. If no new grades were written, it restores the old copies. */
  release(): void {
    try {
      this.copies.restore();
    } finally {
      this.lock.release();
    }
  }
}

export const COPIES_FOLDER = "submissions";

/** The grader's copies of the submissions. The old copies are set aside until the new grades are written. */
export class SubmissionCopies {
  readonly path: string;
  private readonly setAsidePath: string;

  /**
   * Sets the old copies aside. If an interrupted command already did so, keeps that backup and discards the newer
   * copies.
   */
  constructor(folder: string) {
    this.path = join(folder, COPIES_FOLDER);
    this.setAsidePath = `${this.path}.before`;
    if (existsSync(this.setAsidePath)) removeAll(this.path);
    else if (existsSync(this.path) && lstatSync(this.path).isDirectory())
      withFile(this.path, () => rename(this.path, this.setAsidePath));
  }

  /** Restores the old copies, unless {@link settle} has been called. */
  restore(): void {
    if (!existsSync(this.setAsidePath)) return;
    removeAll(this.path);
    rename(this.setAsidePath, this.path);
  }

  /**
   * Makes the new copies final. It moves the old copies that have changed to `backup`. Files that belong to no
   * submission are put back where they were.
   */
  settle(backup: Backup, isOfSubmission: IsOfSubmission): void {
    if (!existsSync(this.setAsidePath)) return;
    makeFolder(this.path);
    for (const name of readdirSync(this.setAsidePath)) {
      const old = join(this.setAsidePath, name);
      const now = join(this.path, name);
      if (isContainedIn(old, now)) continue;
      if (existsSync(now) || isOfSubmission(name)) backup.move(old, `${COPIES_FOLDER}/${name}`);
      else rename(old, now);
    }
    removeAll(this.setAsidePath);
  }
}

/** Returns whether `other` contains an identical copy of every file in `one`. */
function isContainedIn(one: string, other: string): boolean {
  if (!existsSync(other)) return false;
  const first = lstatSync(one);
  const second = lstatSync(other);
  if (first.isFile() && second.isFile()) return readFileSync(one).equals(readFileSync(other));
  if (!first.isDirectory() || !second.isDirectory()) return false;
  return readdirSync(one).every((name) => isContainedIn(join(one, name), join(other, name)));
}
