/**
 * Plans a download: from the platform's cells and the last class file (the folder's index), it works out the new class
 * file, and where each file that it lacks comes from. It writes nothing.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isFolder, listFolder } from "../base/disk";
import { indexBy } from "../base/index-by";
import type { ClassFile, StoredAttempt, StoredSubmission } from "../grade/platforms/downloaded/class-file";
import { foldName, isDocument } from "../submission/file-name";
import { earlierFolderOf, withinLimit } from "./class-folder";
import { factsOf, isoTimeOf } from "./facts";
import { pathsFor, takeFolderName } from "./file-names";
import type { Session } from "./open-service";
import type { Attempt, Cell, RemoteFile, Work } from "./service";
import { withTeamsKept } from "../grade/platforms/downloaded/kept-teams";

export class ClassPlan {
  readonly contents: ClassFile;
  /** By path in the class folder. A file that would make its submission too large has none. */
  readonly sources = new Map<string, RemoteFile>();
  /** The folders whose work is only a draft. */
  readonly drafts: string[] = [];

  constructor(
    { platform, url, service: { assignment } }: Session,
    cells: readonly Cell[],
    private readonly previous: ClassFile | undefined,
    private readonly out: string,
  ) {
    const teams = [...Map.groupBy(cells, ({ work }) => work?.owner)].flatMap(([owner, team]) => (owner ? [team] : []));
    const folders = this.chooseFolders(teams);
    const submissions = teams.map(([{ work }]) => this.planSubmission(work!, folders.get(work!.owner)!));
    // The platform shows no student the work of a group that all its members have left.
    const inUse = new Set(folders.values());
    const orphans = previous?.submissions.filter(({ folder }) => !inUse.has(folder)) ?? [];
    const { title, maximum, dueMs } = assignment;
    const students = describeStudents(cells, folders, platform);
    const now = { format: "raftlab/download/1" as const, url, title, maximum, due: isoTimeOf(dueMs), students };
    const kept = withTeamsKept({ ...now, submissions: [...submissions, ...orphans] }, previous);
    const adopted = orphans.filter(({ folder }) => kept.students.some((each) => each.folder === folder));
    const removed = this.known.filter((each) => !inUse.has(each.folder) && !adopted.includes(each));
    this.contents = { ...kept, submissions: [...submissions, ...adopted], ...(removed.length > 0 && { removed }) };
  }

  /** The submissions of all earlier downloads. */
  private get known(): StoredSubmission[] {
    return [...(this.previous?.submissions ?? []), ...(this.previous?.removed ?? [])];
  }

  /** Returns a folder for each owner. It keeps its name for good, even when its owner's name or group changes. */
  private chooseFolders(teams: readonly Cell[][]): Map<string, string> {
    const { submissions = [], students = [] } = this.previous ?? {};
    const users = indexBy(students, "user");
    const free = new Set(submissions);
    const folders = new Map<string, string>();
    // Two of three signs identify a submission: its owner, its version and a student. The owner's claim comes first.
    for (const isByOwner of [true, false])
      for (const team of teams.filter(([{ work }]) => !folders.has(work!.owner))) {
        const { owner, attempts, isUnclaimed } = team[0].work!;
        const before = [...free].find((each) => {
          const hasVersion = each.version === attempts.at(-1)!.version;
          const hasStudent = isUnclaimed || team.some(({ user }) => users.get(user)?.folder === each.folder);
          return isByOwner
            ? each.owner === owner && (hasVersion || hasStudent)
            : hasVersion && hasStudent && !isUnclaimed;
        });
        if (before !== undefined && free.delete(before)) folders.set(owner, before.folder);
      }
    return this.withNewFolders(teams, folders);
  }

  /** A student who has removed her work, and hands in again, gets her old folder back, with its attempts. */
  private withNewFolders(teams: readonly Cell[][], folders: Map<string, string>): Map<string, string> {
    const { submissions = [], removed = [] } = this.previous ?? {};
    for (const [{ work, team }] of teams.filter(([{ work }]) => !folders.has(work!.owner) && !work!.isUnclaimed)) {
      const before = removed.find(({ owner }) => owner === work!.owner);
      if (before !== undefined && team === "") folders.set(before.owner, before.folder);
    }
    const present = submissions.map(({ folder }) => folder);
    const taken = new Set([...listFolder(this.out), ...present, ...folders.values()].map(foldName));
    for (const [{ work, team, login, name }] of teams) {
      const label = work!.isUnclaimed ? "default group" : team || login.replace(/@.*/, "") || name;
      if (!folders.has(work!.owner)) folders.set(work!.owner, takeFolderName(label, taken));
    }
    return folders;
  }

  private planSubmission({ owner, attempts, isDraft, hasKnownAuthors }: Work, folder: string): StoredSubmission {
    const before = this.known.find(
      (each) => each.folder === folder && (each.owner === owner || this.previous!.submissions.includes(each)),
    );
    const newest = attempts.at(-1)!;
    const isUnchanged = before?.version === newest.version;
    const earlier = indexBy(before?.earlier ?? [], "version");
    if (before !== undefined && !isUnchanged) {
      const { version, submitted, changed, missing } = before;
      earlier.set(version, { folder: earlierFolderOf(folder, version), version, submitted, changed, missing });
    }
    // An attempt that Moodle has overwritten can't be completed.
    for (const { version, missing } of earlier.values())
      if (missing.every(isDocument)) earlier.get(version)!.missing = [];
      else if (attempts.every((each) => each.version !== version)) earlier.delete(version);
    for (const attempt of attempts.slice(0, -1)) {
      const { version, files } = attempt;
      const fitting = withinLimit(files);
      const code = { ...attempt, files: files.filter((file) => !isDocument(file.name) && fitting.has(file)) };
      const planned = this.planAttempt(code, earlierFolderOf(folder, version), earlier.get(version));
      if (code.files.length > 0) earlier.set(version, planned);
      else earlier.delete(version);
    }
    if (isDraft) this.drafts.push(folder);
    return {
      ...this.planAttempt(newest, folder, isUnchanged && isFolder(join(this.out, folder)) ? before : undefined),
      owner,
      hasKnownAuthors,
      earlier: [...earlier.values()].sort((a, b) => (a.submitted ?? "").localeCompare(b.submitted ?? "")),
    };
  }

  /** @param before the same attempt in the last download. A file that the instructor has removed since stays away. */
  private planAttempt(
    { version, submittedAtMs, files }: Attempt,
    folder: string,
    before: StoredAttempt | undefined,
  ): StoredAttempt & { submitted: string } {
    const paths = pathsFor(files.map(({ name }) => name));
    const isMissing = (path: string): boolean =>
      before === undefined || (before.missing.includes(path) && !existsSync(join(this.out, folder, path)));
    const fitting = withinLimit(files);
    for (const [i, path] of paths.entries()) if (fitting.has(files[i])) this.sources.set(`${folder}/${path}`, files[i]);
    const times = files.flatMap(({ changedAtMs = Infinity }, i) =>
      changedAtMs < submittedAtMs ? [[paths[i], isoTimeOf(changedAtMs)!] as const] : [],
    );
    const changed = times.length > 0 ? Object.fromEntries(times) : undefined;
    return { folder, version, submitted: isoTimeOf(submittedAtMs)!, changed, missing: paths.filter(isMissing) };
  }
}

/** @param folders by owner */
function describeStudents(
  cells: readonly Cell[],
  folders: ReadonlyMap<string, string>,
  platform: string,
): ClassFile["students"] {
  // Moodle allows two users the same id or email address, which then identifies neither.
  const holders = Map.groupBy(
    cells.flatMap(({ id, login }) => [`id ${id}`, `login ${login}`]),
    foldName,
  );
  const ifUnique = (kind: string, text: string): string =>
    holders.get(foldName(`${kind} ${text}`))!.length > 1 ? "" : text;
  return cells.map((cell) => ({
    user: cell.user,
    name: cell.name,
    // Without a unique id, use the platform's user number. It gets a prefix, because a bare number could be another
    // student's id on a roster.
    id: ifUnique("id", cell.id) || `${platform.toLowerCase()}-${cell.user}`,
    login: ifUnique("login", cell.login),
    section: cell.section,
    ...factsOf(cell),
    folder: cell.work && !cell.work.isUnclaimed ? folders.get(cell.work.owner) : undefined,
  }));
}
