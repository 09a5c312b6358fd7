/** Finds a download inside the class folder, such as `late/` or `submissions.zip`, which may hold newer attempts. */
import { lstatSync } from "node:fs";
import { basename } from "node:path";
import { systemCode } from "../../base/machine-error";
import { openArchive } from "../../submission/archive";
import { pathOnDisk } from "../../submission/disk-name";
import { isDocument, isReadableArchive, showName } from "../../submission/file-name";
import { FolderTree, openBytes } from "../../submission/folder-tree";
import { Refusal, type Path, type Tree } from "../../submission/tree";
import { matchOf } from "../roster/match/owners";
import type { Enrolled, Roster } from "../roster/roster";
import { studentKey } from "../roster/student";
import { Teams } from "../roster/teams";
import { isHousekeeping } from "./download";
import type { HandedIn } from "./handed-in";
import { readNames } from "./platform";
import type { PlatformName } from "./platform-name";
import type { Unclaimed } from "./unclaimed";

const DEPTH_MAX = 3;

function treeAt(path: string): Tree | undefined {
  if (lstatSync(pathOnDisk(path)).isDirectory()) return new FolderTree(path);
  return isReadableArchive(path) ? openArchive(path, openBytes(path)) : undefined;
}

function uploadsIn(path: string, roster: Roster | undefined): PlatformName[] {
  let tree: Tree | undefined;
  try {
    tree = treeAt(path);
    return tree === undefined ? [] : uploadsAt(tree, [], roster);
  } catch (error) {
    // An unreadable entry already has no grade, and its own reason.
    if (error instanceof Refusal || systemCode(error) !== undefined) return [];
    throw error;
  } finally {
    tree?.close();
  }
}

/** Returns the uploads in a folder, if a platform has named everything in it that may be code. It also looks in a folder of folders. */
function uploadsAt(tree: Tree, folder: Path, roster: Roster | undefined): PlatformName[] {
  const items = tree.list(folder, Infinity).filter(({ name }) => !isHousekeeping(name) && !isDocument(name));
  const names = items.map(({ name }) => name);
  const read = readNames(names, roster?.directory);
  if (read.size === names.length) return [...read.values()];
  if (folder.length === DEPTH_MAX || items.some(({ kind }) => kind !== "folder")) return [];
  return names.flatMap((name) => uploadsAt(tree, [...folder, name], roster));
}

function isFromSameAccount({ name, author }: HandedIn, upload: PlatformName): boolean {
  return author === undefined ? name === upload.owner : author === upload.author;
}

function authorsOf(upload: PlatformName, roster: Roster | undefined): readonly Enrolled[] {
  return roster === undefined ? [] : matchOf(roster.directory, upload.owner, upload).owners;
}

/** Opens each inner download, and withholds the grades of its students. An entry with a known author is never a download. */
export function innerDownloadsIn(all: readonly HandedIn[], roster: Roster | undefined): Unclaimed {
  const found: Unclaimed = { submissions: new Map(), students: new Map() };
  const teams = new Teams(roster, all);
  const ownersOf = (each: HandedIn): readonly Enrolled[] => teams.ownershipOf(each).owners;
  for (const each of all) {
    const { path, platform, submitters, confirmed } = each;
    if (typeof path !== "string" || (platform ?? submitters ?? confirmed ?? ownersOf(each).at(0)) !== undefined)
      continue;
    const uploads = uploadsIn(path, roster);
    if (uploads.length === 0) continue;
    const students = uploads.flatMap((upload) => teams.withTeammates(authorsOf(upload, roster)));
    const rivals = all.filter(
      (other) =>
        other !== each &&
        (uploads.some((upload) => isFromSameAccount(other, upload)) ||
          ownersOf(other).some((owner) => students.includes(owner))),
    );
    // An instructor may sort one student's uploads into a folder.
    if (rivals.length === 0 && students.length === 0 && new Set(uploads.map(({ owner }) => owner)).size === 1) continue;
    const reason = `${showName(basename(path))} holds a download from ${uploads[0].platform}. To settle this, put its contents directly into the class folder, and remove it.`;
    for (const { name } of [each, ...rivals]) found.submissions.set(name, reason);
    for (const student of students) found.students.set(studentKey(student), reason);
  }
  return found;
}
