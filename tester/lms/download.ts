/**
 * The work of `raftlab download`: brings a class folder, which has a subfolder for each submission, up to date with
 * Canvas or Moodle.
 *
 * It can be killed at any moment. Outdated folders go first, then the class file (the folder's index) lists the files
 * to come as missing, and then they arrive, each by one rename. So the grader never takes old files for a new attempt,
 * or half a submission for a whole one. A lock keeps a second download out.
 */
import { randomUUID } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { isFolder, listFolder } from "../base/disk";
import { FolderLock } from "../base/folder-lock";
import { withFile } from "../base/machine-error";
import { makeFolder } from "../base/make-folder";
import { makePrivateFolder } from "../base/private-files";
import { formatJsonFile } from "../base/text/json";
import { writeUserPath } from "../base/user-path";
import { UsageError } from "../base/usage-error";
import { writeWholeFile } from "../base/whole-file";
import { rename } from "../base/platform/rename.cjs";
import {
  CLASS_FILE,
  parseClassFile,
  type ClassFile,
  type StoredAttempt,
} from "../grade/platforms/downloaded/class-file";
import { isSystemFile } from "../submission/file-name";
import { ClassPlan, earlierFolderOf, SUBMISSION_BYTES_MAX } from "./class-plan";
import { Failures, mapInParallel } from "./in-parallel";
import type { Session } from "./open-service";
import type { Cell, OnProgress } from "./service";

const LOCK_FILE = ".download.lock";
/** Where a file is until it is whole. A student's file may have any name, so her folder is no place for it. */
const INCOMING_FOLDER = ".download";
/** What a first download writes before its class file. */
const FIRST_FILES = /^\.(download|gitignore)/;

const TOO_LARGE = `a submission may have at most ${SUBMISSION_BYTES_MAX / 2 ** 20} MiB`;

export interface DownloadResult {
  contents: ClassFile;
  cells: Cell[];
  /** The submissions' folders that were written. */
  fetched: string[];
  /** The folders that were moved to the earlier attempts. */
  replaced: string[];
  /** The folders whose work is only a draft. */
  drafts: string[];
  /** Why a file is missing, as a clause, by its path in the class folder. */
  problems: Map<string, string>;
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
export async function downloadClass(
  session: Session,
  out: string,
  progressOf: (what: string) => OnProgress,
): Promise<DownloadResult> {
  readClassFolder(out, session.url);
  writeUserPath(out, () => makePrivateFolder(out));
  const lock = FolderLock.take(join(out, LOCK_FILE));
  try {
    return await updateFolder(session, out, progressOf);
  } finally {
    rmSync(join(out, INCOMING_FOLDER), { recursive: true, force: true });
    lock.release();
  }
}

async function updateFolder(
  session: Session,
  out: string,
  progressOf: (what: string) => OnProgress,
): Promise<DownloadResult> {
  const previous = readClassFolder(out, session.url);
  const cells = await session.service.listCells(progressOf("read"));
  const plan = new ClassPlan(session, cells, previous, out);
  const { contents, drafts } = plan;
  const current = new Set(contents.submissions.map(({ folder, version }) => `${folder}/${version}`));
  const outdated = (previous?.submissions ?? []).filter(
    ({ folder, version }) => !current.has(`${folder}/${version}`) && existsSync(join(out, folder)),
  );
  for (const { folder, version } of outdated) {
    const target = earlierFolderOf(folder, version);
    move(out, folder, existsSync(join(out, target)) ? `${target}-${randomUUID()}` : target);
  }
  put(out, CLASS_FILE, formatJsonFile(contents));
  for (const { folder } of contents.submissions) makeFolder(join(out, folder));
  const pending = contents.submissions.filter(({ missing }) => missing.length > 0);
  const attempts = [...pending, ...contents.submissions.flatMap(({ earlier }) => earlier)];
  const problems = await fetchFiles(session, plan, attempts, out, progressOf("fetched"));
  put(out, CLASS_FILE, formatJsonFile(contents));
  const fetched = pending.filter(({ missing }) => missing.length === 0).map(({ folder }) => folder);
  return { contents, cells, fetched, replaced: outdated.map(({ folder }) => folder), drafts, problems };
}

function move(out: string, from: string, to: string): void {
  makeFolder(dirname(join(out, to)));
  withFile(join(out, to), () => rename(join(out, from), join(out, to)));
}

function put(out: string, path: string, content: string | Uint8Array): void {
  const draft = join(INCOMING_FOLDER, randomUUID());
  writeWholeFile(join(out, draft), content);
  move(out, draft, path);
}

/**
 * Fetches the attempts' missing files, and takes each off its list once it is on the disk. Returns why the others are
 * missing.
 */
async function fetchFiles(
  { service }: Session,
  { sources }: ClassPlan,
  attempts: readonly StoredAttempt[],
  out: string,
  onProgress: OnProgress,
): Promise<Map<string, string>> {
  const problems = new Map<string, string>();
  const failures = new Failures();
  const fetchAll = async (attempt: StoredAttempt): Promise<void> => {
    const paths = attempt.missing.map((name) => `${attempt.folder}/${name}`);
    for (const path of paths) {
      const source = sources.get(path);
      try {
        if (source === undefined) problems.set(path, TOO_LARGE);
        else put(out, path, await service.fetchFile(source));
      } catch (error) {
        problems.set(path, failures.explain(error));
      }
    }
    attempt.missing = attempt.missing.filter((_, i) => problems.has(paths[i]));
  };
  const pending = attempts.filter(({ missing }) => missing.length > 0);
  await mapInParallel(pending, fetchAll, onProgress);
  return problems;
}
