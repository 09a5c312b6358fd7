/**
 * Looks into a folder or an archive, and lists the uploads if it is a download for a class rather than one submission.
 */
import { lstatSync } from "node:fs";
import { unique } from "../../base/lists";
import { decodeText } from "../../base/text/decode";
import { FileError } from "../../base/platform/text-file";
import { systemCode } from "../../base/machine-error";
import { archiveEnding, isDocument, isReadableArchive, withoutArchiveEnding } from "../../submission/file-name";
import { FolderTree, openBytes } from "../../submission/folder-tree";
import { openArchive } from "../../submission/archive";
import { pathOnDisk } from "../../submission/disk-name";
import { Refusal, Unreadable, type Path, type Tree, type TreeItem } from "../../submission/tree";
import type { Directory, KnownStudent } from "../students/match/directory";
import type { AuthorInfo } from "./author-info";
import { isHousekeeping } from "./download";
import type { Manifest, ManifestReader, Platform } from "../platforms/platform";
import { PLATFORMS } from "../platforms/platforms";
import { parseUploadNames } from "./read-names";
import { REPOSITORY_MARKER } from "../candidate/submission";

const DEPTH_MAX = 3;

/** Matches a source file, or a folder that comes with a course's skeleton. */
const CODE_NAME = /\.(ts|go)$|^(github\.com|cmu440|labrpc|(kvraft|kvsrv|shardkv)1?)$/i;

export interface InnerUpload extends AuthorInfo {
  /** The name that the submission would have in the class folder. */
  owner: string;
  /**
   * The platform that named the upload, or "folders" for plain folders that are named after their students, as GitHub
   * Classroom's repositories are.
   */
  source: Platform | "folders";
}

interface UploadClues {
  roster: Directory<KnownStudent> | undefined;
  /** Whether a folder's name shows that it is a student's. */
  isStudentFolder: (name: string) => boolean;
}

function openTree(path: string): Tree | undefined {
  if (lstatSync(pathOnDisk(path)).isDirectory()) return new FolderTree(path);
  return isReadableArchive(path) ? openArchive(path, openBytes(path)) : undefined;
}

export function listInnerUploads(path: string, clues: UploadClues): InnerUpload[] {
  let tree: Tree | undefined;
  try {
    tree = openTree(path);
    return tree === undefined ? [] : findUploads(tree, [], clues);
  } catch (error) {
    // An unreadable entry already gets no grade, with a reason of its own.
    if (error instanceof Refusal || systemCode(error) !== undefined) return [];
    throw error;
  } finally {
    tree?.close();
  }
}

function readManifestEntries(tree: Tree, file: Path, { read, bytesMax }: ManifestReader): Manifest["submissions"] {
  try {
    return read(decodeText(tree.read(file, bytesMax)).text, file.join("/")).submissions;
  } catch (error) {
    // The folders then count as unlisted.
    if (error instanceof FileError || error instanceof Unreadable) return new Map();
    throw error;
  }
}

/** An upload has no submitters if the manifest doesn't list it. */
function listedUploads(source: Platform, tree: Tree, folder: Path, items: readonly TreeItem[]): InnerUpload[] {
  const { manifest } = source;
  if (manifest === undefined) return [];
  const names = items.map(({ name }) => withoutArchiveEnding(name));
  const listed = new Map(
    names.filter(manifest.isFile).flatMap((name) => [...readManifestEntries(tree, [...folder, name], manifest)]),
  );
  const all = unique([...names.filter((name) => manifest.numbered?.folder.test(name)), ...listed.keys()]);
  return all.map((name) => ({ source, owner: name, ...listed.get(name) }));
}

/** Returns the uploads in a folder, or in the folders inside it if it has nothing else that may be code. */
function findUploads(tree: Tree, folder: Path, clues: UploadClues): InnerUpload[] {
  const all = tree.list(folder, Infinity);
  const items = all.filter(({ name }) => !isHousekeeping(name) && !isDocument(name));
  const names = items.map(({ name }) => name);
  const read = parseUploadNames(names, clues.roster);
  // Every entry has a name that a platform generated, so this is that platform's download.
  if (read.size > 0 && read.size === names.length)
    return [...read.values()].map((upload) => ({ ...upload, source: upload.platform }));
  if (
    // A repository or source code is one submission, not a download.
    names.some((name) => REPOSITORY_MARKER.test(name) || CODE_NAME.test(name)) ||
    all.some(({ name }) => name === ".git")
  )
    return [];
  // Otherwise look for a platform's manifest, then for folders named after students, and finally one level deeper.
  const exported = PLATFORMS.flatMap((platform) => listedUploads(platform, tree, folder, all));
  if (exported.length > 0) return exported;
  const foldersAndArchives = items.filter(({ name, kind }) => kind === "folder" || archiveEnding(name) !== undefined);
  const owners = foldersAndArchives.map(({ name }) => withoutArchiveEnding(name));
  if (owners.some(clues.isStudentFolder)) return owners.map((owner) => ({ source: "folders", owner }));
  const folders = folder.length === DEPTH_MAX ? [] : items.filter(({ kind }) => kind === "folder");
  return folders.flatMap(({ name }) => findUploads(tree, [...folder, name], clues));
}
