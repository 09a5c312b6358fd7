/** Blackboard's receipt for an attempt lists its files, and so shows whether the download is complete. */
import { isDocument, showName } from "../../submission/file-name";
import { textAt } from "../../submission/source-text";
import { LooseFiles } from "../candidate/submission";
import type { DownloadEntry } from "./download";

/** The labels are translated, but each file's name starts with the attempt's. */
function listsCode({ path, attempt }: DownloadEntry): boolean {
  const lines = textAt(new LooseFiles(new Map([["file", path]])), ["file"]).split("\n");
  return lines.some((line) => line.includes(`${attempt}_`) && !isDocument(line.trim()));
}

/** Returns a question if a student has a receipt for code that is newer than all her uploads. */
export function missingAttempt(
  uploads: readonly DownloadEntry[],
  texts: readonly DownloadEntry[] = [],
): string | undefined {
  const isNewer = ({ platform, order }: DownloadEntry): boolean =>
    platform === "Blackboard" && uploads.every((upload) => upload.order < order);
  const receipt = texts.filter(isNewer).find(listsCode);
  return (
    receipt &&
    `${showName(receipt.name)}: The download lacks the files of this newer attempt. To settle this, download them again, or remove that receipt.`
  );
}
