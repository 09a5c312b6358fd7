/**
 * The work of `raftlab download --branch`: brings a class folder up to date with one branch of each student's
 * repository. Each new tip is an attempt. Anybody can forge a commit's date, so the class file records instead when
 * a fetch first saw the tip, and when the one before it didn't.
 *
 * It can be killed at any moment. A new attempt is written among the earlier ones. Then the outdated folder goes, the
 * class file lists the new attempt, and that moves into place. The next download completes a move that is missing.
 */
import { existsSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve, sep } from "node:path";
import pLimit from "p-limit";
import { listFolder, removeAll } from "../../base/disk";
import { indexBy } from "../../base/index-by";
import { withFile } from "../../base/machine-error";
import { makeFolder } from "../../base/make-folder";
import { git } from "../../base/platform/git";
import { formatJsonFile } from "../../base/text/json";
import { UsageError } from "../../base/usage-error";
import { labNames } from "../../course/registry";
import { readTitle } from "../../grade/formats/gradebook-targets";
import { noListener } from "../../grade/listener";
import {
  CLASS_FILE,
  attemptSchema,
  type ClassFile,
  type Repository,
  type StoredSubmission,
} from "../../grade/platforms/downloaded/class-file";
import type { Enrolled } from "../../grade/roster/roster";
import { loadRoster } from "../../grade/roster/roster-options";
import { studentKey } from "../../grade/student";
import { draftPath, earlierFolderOf, move, put, setAside, withClassFolder } from "../class-folder";
import { Refusal } from "../connection";
import { pathsFor, takeFolderName } from "../file-names";
import type { OnProgress } from "../service";
import { Remote, type Tip } from "./remote";
import { assignRepositories } from "./repositories";
import type { DownloadResult } from "../download";

/** An SSH server usually takes ten new connections at once. */
const AT_ONCE = 8;
/** The class file is saved after this many new attempts, so that a killed download loses little. */
const BATCH = 25;

type GitDownload = Pick<DownloadResult, "contents" | "fetched">;

/** @param signal stops the download, which keeps what it has seen @throws UsageError */
export function downloadRepositories(
  { roster, branch }: { roster: string; branch: string },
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
    const people = students.map((each) => {
      const { name, id, login, section, team } = each;
      return { user: studentKey(each), name, id, login, section, team, version: "", folder: folders.get(each) };
    });
    const source = { roster: relative(out, roster).split(sep).join("/"), repositories: [...owners.keys()] };
    const contents: ClassFile = {
      format: "raftlab/download/1",
      url,
      title,
      git: source,
      students: people,
      submissions: [],
    };
    return new ClassUpdate(out, contents, previous).run(owners, onProgress, signal);
  });
}

// oxlint-disable-next-line raftlab/deterministic -- work is handed in in real time
const now = (): string => new Date(Date.now()).toISOString();

/** Returns where an attempt is while it isn't in its students' folder, whose name may change. */
function homeOf({ owner, version }: Pick<StoredSubmission, "owner" | "version">): string {
  return earlierFolderOf(takeFolderName(owner.split("/").slice(-2).join(" "), new Set()), `${owner} ${version}`);
}

class ClassUpdate {
  /** By place. */
  private readonly submissions: Map<string, StoredSubmission>;
  /** The submissions as the class file on the disk lists them. */
  private saved: readonly StoredSubmission[];
  private readonly fetched: string[] = [];

  constructor(
    private readonly out: string,
    private readonly contents: ClassFile,
    previous: ClassFile | undefined,
  ) {
    this.saved = previous?.submissions ?? [];
    this.submissions = indexBy([...(previous?.removed ?? []), ...this.saved], "owner");
  }

  async run(owners: Map<Repository, Enrolled[]>, onProgress: OnProgress, signal: AbortSignal): Promise<GitDownload> {
    signal.addEventListener("abort", () => this.save());
    const listed = [...owners].filter(([, [{ repository }]]) => repository !== undefined);
    listed.sort(([a], [b]) => (a.fetched ?? "").localeCompare(b.fetched ?? ""));
    this.save();
    let done = 0;
    await pLimit(AT_ONCE).map(listed, async ([each, [{ repository }]]) => {
      if (!signal.aborted) await this.poll(each, repository!);
      onProgress(++done, listed.length);
    });
    this.save();
    return { contents: this.contents, fetched: this.fetched };
  }

  private async poll(repository: Repository, address: string): Promise<void> {
    const scratch = resolve(this.out, draftPath());
    const remote = new Remote(address, this.contents.url, scratch);
    const startedAt = now();
    try {
      const found = await remote.findTip();
      const isKept = found === this.submissions.get(repository.place)?.commit;
      if (found !== undefined && !(isKept && existsSync(join(this.out, repository.folder))))
        this.keep(repository, await remote.fetchTip(found));
      Object.assign(repository, { fetched: startedAt, failure: undefined });
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      repository.failure = error.message;
    } finally {
      removeAll(scratch);
    }
  }

  /** Writes a tip's files. If it is the last attempt, whose folder was deleted, that keeps its times. */
  private keep({ folder, place: owner, fetched: after }: Repository, { commit, files }: Tip): void {
    const last = this.submissions.get(owner);
    if (last?.commit !== commit) {
      const earlier = last ? [...last.earlier, attemptSchema.parse({ ...last, folder: homeOf(last) })] : [];
      // She may return to an earlier commit, which is then a new attempt.
      const version = `${earlier.length + 1} ${commit}`;
      this.submissions.set(owner, { folder, owner, version, commit, after, submitted: now(), missing: [], earlier });
    }
    const draft = draftPath();
    makeFolder(join(this.out, draft));
    for (const [i, path] of pathsFor(files.map(({ name }) => name)).entries()) {
      const file = join(this.out, draft, path);
      makeFolder(dirname(file));
      withFile(file, () => writeFileSync(file, files[i].bytes));
    }
    const home = homeOf(this.submissions.get(owner)!);
    removeAll(join(this.out, home));
    move(this.out, draft, home);
    if (this.fetched.push(folder) % BATCH === 0) this.save();
  }

  private save(): void {
    const { out, contents, submissions } = this;
    const repositories = indexBy(contents.git!.repositories, "place");
    const current = [...repositories.values()].flatMap(({ place, folder }) =>
      submissions.has(place) ? { ...submissions.get(place)!, folder } : [],
    );
    const removed = [...submissions.values()].filter(({ owner }) => !repositories.has(owner));
    const homes = new Map(current.map((each) => [each.folder, homeOf(each)]));
    for (const each of this.saved)
      if (homes.get(each.folder) !== homeOf(each) && existsSync(join(out, each.folder)))
        setAside(out, each.folder, homeOf(each));
    put(out, CLASS_FILE, formatJsonFile(Object.assign(contents, { submissions: current, removed })));
    this.saved = current;
    for (const [folder, home] of homes)
      if (!existsSync(join(out, folder)) && existsSync(join(out, home))) move(out, home, folder);
  }
}
