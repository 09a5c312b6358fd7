/** Opens the folder of submissions that the user named. */
import { archiveEnding, showName } from "../../submission/file-name";
import { METADATA_FILE } from "./gradescope-export";
import { isHousekeeping, listDownload, type Download } from "./download";
import type { LedgerRow } from "../result";
import { handedIn, isUnlisted, type Inventory } from "./handed-in";
import { realPath } from "../../base/real-path";
import { few } from "../../base/text/few";
import { UsageError } from "../../base/usage-error";
import { type Listener, tellList } from "../listener";
import { isFile, isFolder } from "../folder/files";

const NAMES_SHOWN = 5;

export function someNames(names: readonly string[]): string {
  return few(names.map(showName), NAMES_SHOWN).join(", ");
}

/** @throws UsageError if the folder is missing, or if a platform's metadata is unreadable */
export function openDownload(folder: string): Download {
  if (archiveEnding(folder) !== undefined && isFile(folder))
    throw new UsageError(`${folder} is an archive. Unpack it, and name the folder.`);
  if (!isFolder(folder))
    throw new UsageError(`There is no folder ${folder}. Name a folder that has a folder or a zip for each submission.`);
  return listDownload(realPath(folder));
}

/** Reports the entries that aren't graded although nothing is wrong, and those without a known author. */
export function tellLeftOut({ rows, submissions }: Inventory, listener: Listener): void {
  const entries = (wanted: LedgerRow["state"]): string =>
    someNames(rows.filter(({ entry, state }) => state === wanted && !isHousekeeping(entry)).map(({ entry }) => entry));
  tellList(
    listener.note,
    "These entries were ignored, because they have no uploaded code",
    entries("not a submission"),
  );
  tellList(listener.note, "These entries were replaced by a newer or identical attempt", entries("replaced"));
  const unlisted = someNames(submissions.filter(isUnlisted).map(({ name }) => name));
  tellList(
    listener.note,
    `These submissions have no entry in ${METADATA_FILE}, so their authors are unknown`,
    unlisted,
  );
}

/** Lists a folder of submissions without a roster. @throws UsageError */
export function submissionsIn(folder: string, listener: Listener): Inventory {
  const held = handedIn(openDownload(folder));
  tellLeftOut(held, listener);
  return held;
}
