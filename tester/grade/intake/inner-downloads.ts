/**
 * Finds a second download inside the class's folder of submissions, such as `late/` or `submissions.zip`, which may
 * hold newer attempts.
 *
 * It recognizes one by its students, by a platform's file names, or by a name such as `late`, `resubmissions` or
 * `section-b`. Any other folder with an unknown author is graded as one submission, and the command lists it.
 *
 * The inner download and each student in it get no grade (they stay open) until the instructor moves its contents into
 * the class folder. A platform's attempts then compete as usual, and the newest counts. Repositories from GitHub
 * Classroom carry no date, so the instructor keeps one for each student. Two downloads with manifests keep both, under
 * different names.
 */
import { basename } from "node:path";
import { showName } from "../../submission/file-name";
import type { Listener } from "../listener";
import { matchSubmission } from "../students/match/owners";
import type { Enrolled, Enrollment } from "../roster/roster";
import { Teams } from "../students/teams";
import type { Submitter } from "../platforms/platform";
import { isAssignmentName } from "../submission-names";
import { GENERIC_FOLDER_NAME, isCollection, mayNameStudent } from "./folder-names";

import { type HandedIn, someNames } from "./handed-in";
import { listInnerUploads, type InnerUpload } from "./inner-uploads";
import { addClaim, noClaims, type Unclaimed } from "../students/match/unclaimed";

/**
 * Returns a folder's name without the assignment, as `ada` for `raft-labs-ada` or for GitHub's `raft-labs-ada-main`.
 *
 * @param start the prefix that most submissions' names share
 */
function loginIn(folder: string, start: string): string {
  const name = folder.replace(/-(main|master)$| ?\(\d+\)$/, "");
  const separators = [...name.matchAll(/[-_]/g)].map(({ index }) => index);
  const cut =
    separators.filter((at) => name.slice(0, at) === start || isAssignmentName(name.slice(0, at))).at(-1) ?? -1;
  return name.slice(cut + 1).toLowerCase();
}

function isSameSubmitter(one: Submitter, other: Submitter): boolean {
  const keys = (["id", "login"] as const).filter((key) => one[key] !== "" && other[key] !== "");
  return keys.length === 0 ? one.name === other.name : keys.some((key) => one[key] === other[key]);
}

/**
 * Whether an upload in an inner download may have the same author as a submission in the class folder. Plain folders
 * are compared by the logins in their names, a platform's files by their authors, and a manifest's entries by their
 * submitters. If the manifest lacks the upload, anyone may be its author.
 */
function mayShareAuthor({ name, author, submitters, start = "" }: HandedIn, upload: InnerUpload): boolean {
  if (upload.source === "folders") return loginIn(name, start) === loginIn(upload.owner, start);
  if (upload.source.manifest === undefined)
    return author === undefined ? name === upload.owner : author === upload.author;
  return submitters?.some((one) => upload.submitters?.some((other) => isSameSubmitter(one, other)) ?? true) ?? false;
}

function describeInnerDownload(entry: string, [{ source, owner }, ...more]: readonly InnerUpload[]): string {
  if (source === "folders" && more.length === 0)
    return `${entry} holds ${showName(owner)}, which seems to be named after a student. If it is that student's work, move it directly into the class folder, keep one attempt, and remove ${entry}. Otherwise, rename ${showName(owner)} to src.`;
  if (source === "folders")
    return `${entry} holds folders of students: ${someNames([owner, ...more.map((each) => each.owner)])}. To settle this, move them directly into the class folder, keep one for each student, and remove ${entry}.`;
  const renaming = source.manifest?.howToCombine === undefined ? "" : `${source.manifest.howToCombine}, `;
  return `${entry} holds a download from ${source.name}. To settle this, ${renaming}put its contents directly into the class folder, and remove it. If they are already there, just remove it.`;
}

class InnerDownloads {
  private readonly teams: Teams;

  constructor(
    private readonly all: readonly HandedIn[],
    private readonly roster: Enrollment | undefined,
  ) {
    this.teams = new Teams(roster, all);
  }

  /**
   * If the entry is a download, returns the message for the instructor, the submissions that it may replace, and its
   * students.
   */
  inspect(entry: HandedIn): { reason: string; rivals: HandedIn[]; students: Enrolled[] } | undefined {
    const { name, path, start } = entry;
    const known = this.listUploadsIn(entry, (folder) => this.isStudentFolder(folder, entry));
    // In a folder with a name such as `late`, any subfolder that may be named after a student counts, even if it
    // matches nobody.
    const uploads = known.length === 0 && isCollection(name) ? this.listUploadsIn(entry, mayNameStudent) : known;
    if (typeof path !== "string" || uploads.length === 0) return undefined;
    const students = uploads.flatMap((upload) => this.teams.withTeammates(this.authorsOf({ start, ...upload })));
    const rivals = this.all.filter(
      (other) =>
        other !== entry &&
        (uploads.some((upload) => mayShareAuthor(other, upload)) ||
          this.ownersOf(other).some((owner) => students.includes(owner))),
    );
    // An instructor may sort one student's uploads into a folder.
    const isOneStudent = uploads.every(({ owner, source }) => owner === uploads[0].owner && source !== "folders");
    if (rivals.length === 0 && students.length === 0 && isOneStudent && !isCollection(name)) return undefined;
    return { reason: describeInnerDownload(showName(basename(path)), uploads), rivals, students };
  }

  /** Returns the paths in an entry that may be other students' work, although nothing but their names suggests it. */
  findForeignFolders(entry: HandedIn): string[] {
    const mayBeAnotherStudent = (folder: string): boolean =>
      mayNameStudent(folder) && !folder.toLowerCase().includes(loginIn(entry.name, entry.start ?? ""));
    const owners = this.listUploadsIn(entry, mayBeAnotherStudent).map(({ owner }) => owner);
    return owners.every(mayBeAnotherStudent) ? owners.map((owner) => `${entry.name}/${owner}`) : [];
  }

  hasAuthor(entry: HandedIn): boolean {
    const { platform, confirmed } = entry;
    return (platform ?? confirmed ?? this.ownersOf(entry).at(0)) !== undefined;
  }

  /** An entry with a known author is never a download. */
  private listUploadsIn(entry: HandedIn, isStudentFolder: (name: string) => boolean): InnerUpload[] {
    const { path } = entry;
    if (typeof path !== "string" || this.hasAuthor(entry)) return [];
    return listInnerUploads(path, { roster: this.roster?.directory, isStudentFolder });
  }

  /** Whether a folder inside an entry is named after a student, and not after the entry or the lab. */
  private isStudentFolder(owner: string, entry: HandedIn): boolean {
    const { name, start = "" } = entry;
    if (GENERIC_FOLDER_NAME.test(owner) || isAssignmentName(owner) || loginIn(owner, start) === loginIn(name, start))
      return false;
    // GitHub's command-line tool clones `raft-labs-ada` into `raft-labs-submissions`.
    if (owner.startsWith(name.replace(/-submissions\b.*$/, "-")) && name.includes("-submissions")) return true;
    const upload: InnerUpload = { source: "folders", owner, start };
    return (
      this.authorsOf(upload).length > 0 || this.all.some((other) => other !== entry && mayShareAuthor(other, upload))
    );
  }

  private ownersOf(entry: HandedIn): readonly Enrolled[] {
    return this.teams.ownershipOf(entry).owners;
  }

  private authorsOf(upload: InnerUpload): readonly Enrolled[] {
    return this.roster === undefined ? [] : matchSubmission(this.roster.directory, upload.owner, upload).owners;
  }
}

/**
 * Returns the submissions and students whose grades are withheld because of an inner download. A folder that only may
 * be one gets a note.
 */
export function findInnerDownloads(
  all: readonly HandedIn[],
  roster: Enrollment | undefined,
  listener: Listener,
): Unclaimed {
  const found = noClaims();
  const downloads = new InnerDownloads(all, roster);
  for (const each of all) {
    const download = downloads.inspect(each);
    if (download === undefined) continue;
    for (const { name } of [each, ...download.rivals]) found.submissions.set(name, download.reason);
    for (const student of download.students) addClaim(found, student, each.name, download.reason);
  }
  const graded = all.filter(({ name }) => !found.submissions.has(name));
  const foreignFolders = graded.flatMap((each) => downloads.findForeignFolders(each));
  if (foreignFolders.length > 0)
    listener.note(
      `These count as part of the submission around them: ${foreignFolders.map(showName).join(", ")}. If one is another student's work, move it directly into the class folder.`,
    );
  for (const { name } of graded.filter((each) => isCollection(each.name) && !downloads.hasAuthor(each)))
    listener.note(
      `${showName(name)} is graded as one submission, but its name isn't a student's. Give each student whose work it holds a folder in the class folder.`,
    );
  return found;
}
