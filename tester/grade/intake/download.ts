/**
 * Lists the entries of a download, the folder or zip of submissions that a course platform exports, and says who
 * uploaded each one. It uses the entries' names and the platform's manifest (its metadata file), if there is one.
 */
import { join } from "node:path";
import { without } from "../../base/lists";
import { archiveEnding, isDocument, isSystemFile, withoutArchiveEnding } from "../../submission/file-name";
import { type TreeItem } from "../../submission/tree";
import { byName } from "../../base/sort-by";
import { FolderTree } from "../../submission/folder-tree";
import { surveyFiles } from "../../submission/survey";
import { pathOnDisk } from "../../submission/disk-name";
import type { Skipped, Unpacked } from "../../submission/unpack-zip";
import type { Directory, KnownStudent } from "../students/match/directory";
import { matchSubmission } from "../students/match/owners";
import { isCollection } from "./folder-names";
import { parseUploadNames } from "./read-names";
import type { Assignment, ListedSubmission, Platform, Upload, Manifest } from "../platforms/platform";
import { platformOfManifest } from "../platforms/platforms";
import { lostItems, NOTHING_UNPACKED } from "./skipped-files";
import { isDeepStrictEqual } from "node:util";
import { FileError, readTextFile } from "../../base/platform/text-file";

export interface Download {
  folder: string;
  /** Sorted by name. */
  items: readonly TreeItem[];
  manifest: DownloadManifest;
  /** Set if the folder holds the contents of a zip. */
  isUnpacked?: true;
  /** What was left out or renamed in unpacking it. */
  unpacked: Unpacked;
}

export interface DownloadEntry extends Upload, Partial<Omit<ListedSubmission, "owner" | "order">> {
  platform?: Platform;
  name: string;
  path: string;
  /** The entry is an attempt by itself, such as a folder or an archive, rather than one of several uploaded files. */
  isWhole: boolean;
  /** Why the entry is plainly not a submission, if its name shows that. It is then ignored. */
  dismissal: string | undefined;
  /** Its files that couldn't be unpacked. */
  skipped: readonly Skipped[];
}

/** @param saved what a graded folder has saved of its last download @throws FileError if a manifest is unreadable */
export function listDownload(folder: string, saved?: Assignment): Download {
  const items = new FolderTree(folder).list([], Infinity).sort(byName);
  const names = items.map(({ name }) => name);
  return { folder, items, manifest: readManifests(folder, names, saved), unpacked: NOTHING_UNPACKED };
}

/** Whether some names aren't in Unicode, in the download's zip or in the folder that `unzip` made of it. */
export function hasLegacyNames({ folder, items, unpacked }: Download): boolean {
  return unpacked.hasLegacyNames || items.some(({ name }) => typeof pathOnDisk(join(folder, name)) !== "string");
}

export function isHousekeeping(name: string): boolean {
  return name.startsWith(".") || isSystemFile(name) || platformOfManifest(name) !== undefined;
}

/** Whether a folder such as `late/` has no files. A student's empty folder is a submission. */
function isEmptyCollection(name: string, path: string, roster: Directory<KnownStudent> | undefined): boolean {
  if (!isCollection(name) || (roster !== undefined && matchSubmission(roster, name).owners.length > 0)) return false;
  const { files, isComplete } = surveyFiles(new FolderTree(path));
  return isComplete && files.length === 0;
}

function whyNotASubmission(
  { name, kind }: TreeItem,
  path: string,
  platformInfo: Partial<DownloadEntry> | undefined,
  roster: Directory<KnownStudent> | undefined,
): string | undefined {
  if (isHousekeeping(name) && platformInfo === undefined) return "It belongs to the platform or the operating system.";
  if (platformInfo?.isText) return "It is typed text, a link or a receipt, not an uploaded file.";
  if (platformInfo !== undefined) return undefined;
  if (kind === "folder" && isEmptyCollection(name, path, roster)) return "It is empty, and its name isn't a student's.";
  return kind === "file" && isDocument(name) ? "It isn't code." : undefined;
}

/** Returns an entry for each item, and for each submission that a manifest lists but the download lacks. */
export function listEntries(
  { folder, items: onDisk, manifest, unpacked }: Download,
  roster: Directory<KnownStudent> | undefined,
): DownloadEntry[] {
  const items = [...onDisk, ...lostItems(onDisk, unpacked)];
  const stemOf = ({ name, kind }: TreeItem): string =>
    kind === "file" ? withoutArchiveEnding(name).replace(/\.(ts|go)$/, "") : name;
  const missing = without(manifest.submissions.keys(), items.map(stemOf)).map((name): TreeItem => ({
    name,
    kind: "other",
  }));
  const named = parseUploadNames(
    items.map(({ name }) => name).filter((name) => !isHousekeeping(name)),
    roster,
  );
  return [...items, ...missing].map((item) => {
    const { name, kind } = item;
    const metadata = manifest.submissions.get(stemOf(item));
    const platformInfo: Partial<DownloadEntry> | undefined = metadata
      ? { order: metadata.submittedAtMs ?? NaN, ...metadata }
      : named.get(name);
    const defaults = { owner: stemOf(item), file: "", isLate: false, order: NaN, isText: false };
    const isWhole = kind !== "file" || (archiveEnding(name) !== undefined && !isDocument(name)) || !platformInfo?.file;
    const path = join(folder, name);
    const skipped = unpacked.skipped.filter((each) => each.path[0] === name);
    const dismissal = whyNotASubmission(item, path, platformInfo, roster);
    return { ...defaults, ...platformInfo, name, path, isWhole, dismissal, skipped };
  });
}

interface DownloadManifest extends Manifest {
  submissions: ReadonlyMap<string, ListedSubmission & { platform: Platform }>;
}

/**
 * Reads a download's manifests: the metadata files in which a platform lists the submissions, with their authors and
 * times.
 *
 * @param names the folder's entries
 * @throws FileError if a file is unreadable or contradicts another, because the names and the late days depend on it
 */
function readManifests(folder: string, names: readonly string[], saved?: Assignment): DownloadManifest {
  const submissions = new Map<string, ListedSubmission & { platform: Platform }>();
  let last: Manifest | undefined;
  for (const name of names) {
    const platform = platformOfManifest(name);
    if (platform?.manifest === undefined) continue;
    const file = join(folder, name);
    last = platform.manifest.read(readTextFile(file, platform.manifest.bytesMax).text, file, saved);
    for (const [entry, listed] of last.submissions) {
      const each = { ...listed, platform };
      const [old, now] = [submissions.get(entry) ?? each, each].map(({ writtenTime: _, ...facts }) => facts);
      if (!isDeepStrictEqual(old, now))
        throw new FileError(
          `${file}, ${entry}: Another metadata file has other students or another time for it. Keep only the newest export.`,
        );
      submissions.set(entry, each);
    }
  }
  return { ...last, submissions };
}
