/**
 * The work of `raftlab download --branch`: brings a class folder up to date with one branch of each student's
 * repository. Each new tip is an attempt. Anybody can forge a commit's date, so the class file records instead when
 * a fetch first saw the tip, and when the one before it didn't.
 *
 * It can be killed at any moment. A new attempt is written among the earlier ones. Then the outdated folder goes, the
 * class file lists the new attempt, and that moves into place. The next download completes a move that is missing.
 */
import { setMaxListeners } from "node:events";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import pLimit from "p-limit";
import { listFolder } from "../../base/disk";
import { indexBy } from "../../base/index-by";
import { withFile } from "../../base/machine-error";
import { makeFolder } from "../../base/make-folder";
import { git } from "../../base/platform/git";
import { formatJsonFile } from "../../base/text/json";
import { UsageError } from "../../base/usage-error";
import { labNames } from "../../course/registry";
import { readTitle } from "../../grade/formats/gradebook-targets";
import { noListener } from "../../grade/listener";
import { CLASS_FILE, type StoredAttempt } from "../../grade/platforms/downloaded/class-file";
import type { ClassFile, Repository, StoredSubmission } from "../../grade/platforms/downloaded/class-file";
import type { Enrolled } from "../../grade/roster/roster";
import { loadRoster } from "../../grade/roster/roster-options";
import { studentKey } from "../../grade/student";
import { draftPath, earlierFolderOf, move, put, setAside, withClassFolder } from "../class-folder";
import { Refusal } from "../connection";
import { pathsFor } from "../file-names";
import type { OnProgress } from "../service";
import { Remote, type Tip } from "./remote";
import { assignRepositories } from "./repositories";

/** An SSH server usually takes ten new connections at once. */
const AT_ONCE = 8;
/** The class file is saved after this many new attempts, so that a killed download loses little. */
const BATCH = 25;

export interface GitSource {
  roster: string;
  branch: string;
}

export interface GitDownload {
  contents: ClassFile;
  /** The folders with a new attempt. */
  fetched: string[];
}

/** @param signal stops the download, which keeps what it has seen @throws UsageError */
export function downloadRepositories(
  { roster, branch }: GitSource,
  out: string,
  onProgress: OnProgress,
  signal: AbortSignal,
): Promise<GitDownload> {
  const url = `refs/heads/${branch}`;
  if (git(".", "check-ref-format", url).code === 1)
    throw new UsageError(`--branch takes the name of a branch, such as submit/2a, not "${branch}".`);
  const title = basename(branch);
  const labs = { graded: readTitle(title, labNames()).parts, all: labNames() };
  const { students } = loadRoster(roster, { labs, keepsProblems: true }, noListener)!;
  if (students.every(({ repository }) => repository === undefined))
    throw new UsageError(`${roster} needs a column "repository", with the address that git clone takes.`);
  return withClassFolder(out, url, (previous) => {
    const owners = assignRepositories(students, previous, listFolder(out));
    const folders = new Map([...owners].flatMap(([{ folder }, members]) => members.map((each) => [each, folder])));
    const contents: ClassFile = {
      format: "raftlab/download/1",
      url,
      title,
      git: { roster: relative(out, roster).split(sep).join("/"), repositories: [...owners.keys()] },
      students: students.map((each) => {
        const { name, id, login, section, team } = each;
        return { user: studentKey(each), name, id, login, section, team, version: "", folder: folders.get(each) };
      }),
      submissions: [],
    };
    return new ClassUpdate(out, contents, previous, signal).run(owners, onProgress);
  });
}

/** Returns the present time as the class file stores it. */
function now(): string {
  // oxlint-disable-next-line raftlab/deterministic -- work is handed in in real time
  return new Date(Date.now()).toISOString();
}

class ClassUpdate {
  private readonly submissions: Map<string, StoredSubmission>;
  /** The submissions as the class file on the disk lists them. */
  private saved: readonly StoredSubmission[];
  private readonly fetched: string[] = [];

  constructor(
    private readonly out: string,
    private readonly contents: ClassFile,
    previous: ClassFile | undefined,
    private readonly signal: AbortSignal,
  ) {
    this.saved = previous?.submissions ?? [];
    this.submissions = indexBy([...(previous?.removed ?? []), ...this.saved], "folder");
    setMaxListeners(AT_ONCE, signal);
  }

  async run(owners: ReadonlyMap<Repository, readonly Enrolled[]>, onProgress: OnProgress): Promise<GitDownload> {
    const addresses = new Map([...owners].map(([each, members]) => [each, members.at(0)?.repository]));
    // After an interruption, the repositories that weren't reached must not look up to date.
    for (const [each, address] of addresses) each.failure = address && "the download didn't reach it";
    const listed = [...addresses.keys()].filter((each) => each.failure !== undefined);
    const oldestFirst = listed.toSorted((a, b) => (a.fetched ?? "").localeCompare(b.fetched ?? ""));
    this.save();
    const limit = pLimit(AT_ONCE);
    let done = 0;
    await limit.map(oldestFirst, async (each) => {
      if (!this.signal.aborted) await this.poll(each, addresses.get(each)!);
      onProgress(++done, listed.length);
    });
    this.save();
    return { contents: this.contents, fetched: this.fetched.sort() };
  }

  private async poll(repository: Repository, address: string): Promise<void> {
    const scratch = resolve(this.out, draftPath());
    const remote = new Remote(address, this.contents.url, scratch, this.signal);
    const startedAt = now();
    try {
      const last = this.submissions.get(repository.folder);
      const found = await remote.findTip();
      const isKept = found === last?.commit && existsSync(join(this.out, repository.folder));
      if (found !== undefined && !isKept) {
        makeFolder(dirname(scratch));
        this.keep(repository, await remote.fetchTip(found));
      }
      Object.assign(repository, { fetched: startedAt, failure: undefined });
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      repository.failure = error.message;
    } finally {
      rmSync(scratch, { recursive: true, force: true });
    }
  }

  /** Writes a tip's files. If it is the last attempt, whose folder was deleted, that keeps its times. */
  private keep({ folder, place: owner, fetched: after }: Repository, { commit, files }: Tip): void {
    const last = this.submissions.get(folder);
    const isNew = last?.commit !== commit;
    const { earlier = [], owner: _, ...attempt } = last ?? {};
    if (last && isNew) earlier.push({ ...attempt, folder: earlierFolderOf(folder, last.version) } as StoredAttempt);
    // She may return to an earlier commit, which is then a new attempt.
    const version = `${earlier.length + 1} ${commit}`;
    const missing = this.write(files, earlierFolderOf(folder, version));
    if (isNew)
      this.submissions.set(folder, { folder, owner, version, commit, after, submitted: now(), missing, earlier });
    if (this.fetched.push(folder) % BATCH === 0) this.save();
  }

  /** Returns the paths of the files that are too large. */
  private write(files: Tip["files"], folder: string): string[] {
    const paths = pathsFor(files.map(({ name }) => name));
    const draft = draftPath();
    makeFolder(join(this.out, draft));
    for (const [i, { bytes }] of files.entries()) {
      const file = join(this.out, draft, paths[i]);
      makeFolder(dirname(file));
      if (bytes !== undefined) withFile(file, () => writeFileSync(file, bytes));
    }
    rmSync(join(this.out, folder), { recursive: true, force: true });
    move(this.out, draft, folder);
    return paths.filter((_, i) => files[i].bytes === undefined);
  }

  private save(): void {
    const { out, contents } = this;
    const inUse = new Set(contents.students.map(({ folder }) => folder));
    const { current = [], removed } = Object.groupBy(this.submissions.values(), ({ folder }) =>
      inUse.has(folder) ? "current" : "removed",
    );
    const kept = new Set(current);
    for (const each of this.saved) if (!kept.has(each) && existsSync(join(out, each.folder))) setAside(out, each);
    put(out, CLASS_FILE, formatJsonFile(Object.assign(contents, { submissions: current, removed })));
    this.saved = current;
    for (const { folder, version } of current) {
      const waiting = earlierFolderOf(folder, version);
      if (!existsSync(join(out, folder)) && existsSync(join(out, waiting))) move(out, waiting, folder);
    }
  }
}
