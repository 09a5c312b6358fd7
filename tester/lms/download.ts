/**
 * The work of `raftlab download`: brings a class folder, which has a subfolder for each submission, up to date with
 * Canvas or Moodle.
 *
 * It can be killed at any moment. Outdated folders go first, then the class file (the folder's index) lists the files
 * to come as missing, and then they arrive, each by one rename. So the grader never takes old files for a new attempt,
 * or half a submission for a whole one. A lock keeps a second download out.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { makeFolder } from "../base/make-folder";
import { formatJsonFile } from "../base/text/json";
import { CLASS_FILE, type ClassFile, type StoredAttempt } from "../grade/platforms/downloaded/class-file";
import { put, setAside, TOO_LARGE, withClassFolder, earlierFolderOf } from "./class-folder";
import { ClassPlan } from "./class-plan";
import { Failures, mapInParallel } from "./in-parallel";
import type { Session } from "./open-service";
import type { Cell, OnProgress } from "./service";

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

/** @throws UsageError if the folder is in other use, or if another download is writing into it */
export function downloadClass(
  session: Session,
  out: string,
  progressOf: (what: string) => OnProgress,
): Promise<DownloadResult> {
  return withClassFolder(out, session.url, async (previous) => {
    const cells = await session.service.listCells(progressOf("read"));
    const plan = new ClassPlan(session, cells, previous, out);
    const { contents, drafts } = plan;
    const current = new Set(contents.submissions.map(({ folder, version }) => `${folder}/${version}`));
    const outdated = (previous?.submissions ?? []).filter(
      ({ folder, version }) => !current.has(`${folder}/${version}`) && existsSync(join(out, folder)),
    );
    for (const { folder, version } of outdated) setAside(out, folder, earlierFolderOf(folder, version));
    put(out, CLASS_FILE, formatJsonFile(contents));
    for (const { folder } of contents.submissions) makeFolder(join(out, folder));
    const pending = contents.submissions.filter(({ missing }) => missing.length > 0);
    const attempts = [...pending, ...contents.submissions.flatMap(({ earlier }) => earlier)];
    const problems = await fetchFiles(session, plan, attempts, out, progressOf("fetched"));
    put(out, CLASS_FILE, formatJsonFile(contents));
    const fetched = pending.filter(({ missing }) => missing.length === 0).map(({ folder }) => folder);
    return { contents, cells, fetched, replaced: outdated.map(({ folder }) => folder), drafts, problems };
  });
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
