/**
 * The work of `raftlab download`: brings a class folder, which has a subfolder for each submission, up to date with
 * Canvas or Moodle.
 *
 * It can be killed at any moment. Outdated folders go first, then the class file (the folder's index) lists the files
 * to come as missing, and then they arrive. So the grader never takes old files for a new attempt, or half a submission
 * for a whole one.
 */
import { existsSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { isFolder, listFolder } from "../base/disk";
import { groupBy, indexBy } from "../base/group-by";
import { makeFolder } from "../base/make-folder";
import { formatJsonFile } from "../base/text/json";
import { writeUserPath } from "../base/user-path";
import { UsageError } from "../base/usage-error";
import { writeWholeFile } from "../base/whole-file";
import { CLASS_FILE, parseClassFile, type ClassFile } from "../grade/platforms/downloaded/class-file";
import { foldName, isSystemFile } from "../submission/file-name";
import { Failures } from "./failures";
import { pathsFor, takeFolderName } from "./file-names";
import { mapInParallel } from "./in-parallel";
import type { Session } from "./open-service";
import type { OnProgress, Participant, RemoteFile, Work } from "./service";

/**
 * The subfolder for the submissions that a newer attempt has replaced. The grader ignores a name that starts with a
 * dot.
 */
export const EARLIER_FOLDER = ".earlier";

/** The same limit that the grader has for one tarball. */
const SUBMISSION_BYTES_MAX = 128 * 2 ** 20;

interface Submission extends Work {
  folder: string;
  /** The files to fetch, by their path in the folder. */
  wanted: Map<string, RemoteFile>;
}

export interface DownloadResult {
  contents: ClassFile;
  /** The folders that were written. */
  fetched: string[];
  /** The folders that were moved to {@link EARLIER_FOLDER}. */
  replaced: string[];
  /** Why a file is missing, as a clause, by its path in the class folder. */
  problems: Map<string, string>;
}

/** Returns what the last download wrote, if there was one. @throws UsageError if the folder is in other use */
export function readClassFolder(out: string, url: string): ClassFile | undefined {
  const file = join(out, CLASS_FILE);
  const previous = existsSync(file) ? parseClassFile(readFileSync(file, "utf8"), file) : undefined;
  if (previous !== undefined && previous.url !== url)
    throw new UsageError(`${out} has another assignment, ${previous.url}. Give each assignment its own folder.`);
  const others = listFolder(out).filter((name) => !name.startsWith(CLASS_FILE) && !isSystemFile(name));
  if (previous === undefined && (others.length > 0 || (existsSync(out) && !isFolder(out))))
    throw new UsageError(`${out} isn't empty, and raftlab download didn't write it. Choose a new folder.`);
  return previous;
}

export async function downloadClass(
  session: Session,
  out: string,
  progressOf: (what: string) => OnProgress,
): Promise<DownloadResult> {
  const previous = readClassFolder(out, session.url)?.submissions ?? [];
  const participants = await session.service.listParticipants(progressOf("read"));
  const submissions = planSubmissions(participants, previous, out);
  const current = new Set(submissions.map(({ folder, version }) => `${folder}/${version}`));
  const outdated = previous.filter(({ folder, version }) => !current.has(`${folder}/${version}`));
  const replaced = outdated.map(({ folder }) => folder).filter((folder) => existsSync(join(out, folder)));
  const save = (): ClassFile => {
    const contents = describeClass(session, participants, submissions);
    writeUserPath(out, () => writeWholeFile(join(out, CLASS_FILE), formatJsonFile(contents)));
    return contents;
  };
  for (const folder of replaced) setAside(out, folder);
  save();
  for (const { folder } of submissions) makeFolder(join(out, folder));
  const pending = submissions.filter(({ wanted }) => wanted.size > 0);
  const problems = await fetchFiles(session, pending, out, progressOf("fetched"));
  const fetched = pending.filter(({ wanted }) => wanted.size === 0).map(({ folder }) => folder);
  return { contents: save(), fetched, replaced, problems };
}

/**
 * Returns a submission for each student or team that has work, with its folder and the files still to fetch. A folder
 * keeps its name for good, even when its owner's name changes or is revealed.
 */
function planSubmissions(
  participants: readonly Participant[],
  previous: ClassFile["submissions"],
  out: string,
): Submission[] {
  const known = indexBy(previous, "owner");
  const taken = new Set([...listFolder(out), ...previous.map(({ folder }) => folder)].map(foldName));
  const authors = participants.filter(({ work }) => work !== undefined);
  return [...groupBy(authors, ({ work }) => work!.owner).values()].map(([{ work, team, login, name }]) => {
    const { owner, version, files, isUnclaimed } = work!;
    const before = known.get(owner);
    const label = isUnclaimed ? "default group" : team || login.replace(/@.*/, "") || name;
    const folder = before?.folder ?? takeFolderName(label, taken);
    const isUnchanged = before?.version === version && isFolder(join(out, folder));
    const needsFetch = (path: string): boolean =>
      !isUnchanged || (before.missing.includes(path) && !existsSync(join(out, folder, path)));
    const paths = pathsFor(files.map((file) => file.name));
    const toFetch = paths.map((path, i) => [path, files[i]] as const).filter(([path]) => needsFetch(path));
    return { ...work!, folder, wanted: new Map(toFetch) };
  });
}

function setAside(out: string, folder: string): void {
  makeFolder(join(out, EARLIER_FOLDER));
  const taken = new Set(listFolder(join(out, EARLIER_FOLDER)).map(foldName));
  renameSync(join(out, folder), join(out, EARLIER_FOLDER, takeFolderName(folder, taken)));
}

/**
 * Fetches the pending files, and removes each from its submission's list once it is on the disk. Returns why the others
 * are missing.
 */
async function fetchFiles(
  { service }: Session,
  submissions: readonly Submission[],
  out: string,
  onProgress: OnProgress,
): Promise<Map<string, string>> {
  const problems = new Map<string, string>();
  const failures = new Failures();
  const fetchAll = async ({ folder, files, wanted }: Submission): Promise<void> => {
    for (const [path, file] of wanted) {
      try {
        if (isOverLimit(file, files)) problems.set(`${folder}/${path}`, TOO_LARGE);
        else {
          writeWholeFile(join(out, folder, path), await service.fetchFile(file));
          wanted.delete(path);
        }
      } catch (error) {
        problems.set(`${folder}/${path}`, failures.explain(error));
      }
    }
  };
  await mapInParallel(submissions, fetchAll, onProgress);
  return problems;
}

const TOO_LARGE = `a submission may have at most ${SUBMISSION_BYTES_MAX / 2 ** 20} MiB`;

/**
 * Whether a file must be skipped because its submission is too large. The smaller files count toward the limit first,
 * so that a video never keeps the code out.
 */
function isOverLimit(file: RemoteFile, files: readonly RemoteFile[]): boolean {
  const counted = files.filter(({ sizeBytes }) => sizeBytes <= file.sizeBytes);
  return counted.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) > SUBMISSION_BYTES_MAX;
}

function describeClass(
  { platform, url, service: { assignment } }: Session,
  participants: readonly Participant[],
  submissions: readonly Submission[],
): ClassFile {
  const byOwner = indexBy(submissions, "owner");
  // Moodle allows two users the same id or email address, which then identifies neither.
  const holders = groupBy(
    participants.flatMap(({ id, login }) => [`id ${id}`, `login ${login}`]),
    foldName,
  );
  const ifUnique = (kind: string, text: string): string =>
    holders.get(foldName(`${kind} ${text}`))!.length > 1 ? "" : text;
  const timeOf = (ms: number | undefined): string | undefined => (ms === undefined ? ms : new Date(ms).toISOString());
  return {
    format: "raftlab/download/1",
    url,
    title: assignment.title,
    maximum: assignment.maximum,
    due: timeOf(assignment.dueMs),
    students: participants.map(({ dueMs, work, ...student }) => ({
      ...student,
      // Without a unique id, use the platform's user number. It gets a prefix, because a bare number could be another
      // student's id on a roster.
      id: ifUnique("id", student.id) || `${platform.toLowerCase()}-${student.user}`,
      login: ifUnique("login", student.login),
      due: timeOf(dueMs),
      folder: work && !work.isUnclaimed ? byOwner.get(work.owner)!.folder : undefined,
    })),
    submissions: submissions.map(({ folder, owner, version, submittedAtMs, wanted }) => ({
      folder,
      owner,
      version,
      submitted: timeOf(submittedAtMs)!,
      missing: [...wanted.keys()],
    })),
  };
}
