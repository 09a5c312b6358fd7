/**
 * Opens the download of a class's submissions as the platform gives it: zipped or unpacked, with or without a wrapper
 * folder around it.
 */
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { isFile, isFolder } from "../../base/disk";
import { realPath } from "../../base/real-path";
import { UsageError } from "../../base/usage-error";
import { archiveEnding, isDocument, isZip, withoutArchiveEnding } from "../../submission/file-name";
import { Refusal, type TreeItem } from "../../submission/tree";
import { isUnpackedIn, unpackZip } from "../../submission/unpack-zip";
import type { Directory, KnownStudent } from "../students/match/directory";
import { matchSubmission } from "../students/match/owners";
import { isHousekeeping, listDownload, type Download, listEntries } from "./download";
import { mayNameStudent } from "./folder-names";
import { listInnerUploads } from "./inner-uploads";
import type { Assignment } from "../platforms/platform";
import { platformOfManifest } from "../platforms/platforms";
import { parseUploadNames } from "./read-names";
import { enterWrapper } from "./skipped-files";

/** @param scratch a folder to unpack a zip into @throws UsageError if the path or its metadata is unreadable */
export function openDownload(path: string, scratch: string, saved?: Assignment): Download {
  if (isFolder(path)) return listDownload(realPath(path), saved);
  if (archiveEnding(path) === undefined || !isFile(path))
    throw new UsageError(
      `There is no folder or zip ${path}. Name your platform's download, or a folder of submissions.`,
    );
  if (!isZip(path)) throw new UsageError(`${path} isn't a zip. Unpack it, and name the folder.`);
  const folder = mkdtempSync(join(scratch, "download-"));
  try {
    const unpacked = unpackZip(realPath(path), folder);
    // The whole class depends on a manifest, which may be inside the download's wrapper.
    const manifest = unpacked.skipped.find((each) => each.path.slice(0, 2).some(platformOfManifest));
    if (manifest !== undefined) throw new UsageError(`${path}: ${manifest.sentence} Download it again.`);
    return { ...listDownload(folder, saved), isUnpacked: true, unpacked };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    // The refusal's own advice is for the student who made the zip.
    throw new UsageError(`${path}: ${error.what}${error.advice === undefined ? "" : " Download it again."}`);
  }
}

/** Leaves out the download's own zip, if the instructor has unpacked it and left it in the folder. */
function withoutOwnZip(download: Download, roster: Directory<KnownStudent> | undefined): Download {
  const { folder, items } = download;
  const isLeftOver = ({ name, kind }: TreeItem): boolean => {
    const path = join(folder, name);
    if (kind !== "file" || !isZip(name) || parseUploadNames([name], roster).size > 0) return false;
    const isAlreadyUnpacked = [folder, withoutArchiveEnding(path)].some((place) => isUnpackedIn(path, place));
    return isAlreadyUnpacked && listInnerUploads(path, { roster, isStudentFolder: mayNameStudent }).length > 0;
  };
  return { ...download, items: items.filter((item) => !isLeftOver(item)) };
}

/** Enters a download's only folder or zip, if that holds the submissions instead of being one. @throws UsageError */
export function withoutWrapper(rawDownload: Download, scratch: string, roster?: Directory<KnownStudent>): Download {
  const download = withoutOwnZip(rawDownload, roster);
  const { folder, items, manifest, isUnpacked } = download;
  const [only, other] = items.filter(({ name }) => !isHousekeeping(name) && !isDocument(name));
  if (only === undefined || other !== undefined || manifest.submissions.size > 0) return download;
  const isStudent = (name: string): boolean => roster !== undefined && matchSubmission(roster, name).owners.length > 0;
  const { name, kind } = only;
  // The only entry is a submission, not a wrapper, if it has a student's name or a name that a platform clearly
  // generated.
  const isUpload =
    roster?.lookUp(withoutArchiveEnding(name)).length ||
    parseUploadNames([name], roster).get(name)?.platform.names?.isUnmistakable;
  if (isUpload || !(kind === "folder" || (kind === "file" && isZip(name)))) return download;
  // The command-line tools of GitHub Classroom and Classroom 50 put this word into their folder's name.
  const isStudentFolder = isUnpacked || /submissions/i.test(name) ? mayNameStudent : isStudent;
  const path = join(folder, name);
  if (listInnerUploads(path, { roster, isStudentFolder }).length === 0) return download;
  const inner = openDownload(path, scratch);
  return withoutWrapper({ ...inner, unpacked: enterWrapper(download.unpacked, name, inner.unpacked) }, scratch, roster);
}

/**
 * The first stage of grading a class: lists the folder of submissions.
 *
 * @param scratch a folder to unpack a zip into
 * @throws UsageError if the folder is missing or has no submissions
 */
export function openClass(folder: string, scratch: string, saved?: Assignment): Download {
  const download = openDownload(folder, scratch, saved);
  if (listEntries(download, undefined).some(({ dismissal }) => dismissal === undefined)) return download;
  throw new UsageError(`${folder} has no submissions in it. It must contain a folder or a zip for each submission.`);
}
