/** The first stage of grading a class: lists the folder of submissions. */
import { UsageError } from "../../base/usage-error";
import { listEntries, type Download } from "../intake/download";
import { openDownload } from "../intake/open-download";
import type { Assignment } from "../platforms/platform";

/** @param scratch a folder to unpack a zip into @throws UsageError if the folder is missing or has no submissions */
export function openClass(folder: string, scratch: string, saved?: Assignment): Download {
  const download = openDownload(folder, scratch, saved);
  if (listEntries(download, undefined).some(({ dismissal }) => dismissal === undefined)) return download;
  throw new UsageError(`${folder} has no submissions in it. It must contain a folder or a zip for each submission.`);
}
