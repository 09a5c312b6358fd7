/** Opens the folder of submissions that the user named. */
import { existsSync, statSync } from "node:fs";
import { showName } from "../../submission/file-name";
import { METADATA_FILE } from "./gradescope-export";
import { handedIn, type Holdings } from "./handed-in";
import { realPath } from "../../base/real-path";
import { few } from "../../base/text/few";
import { joined, line, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { Listener } from "../listener";

const NAMES_SHOWN = 5;

export function someNames(names: readonly string[]): Shown {
  return joined(few(names.map(showName), NAMES_SHOWN), ", ");
}

/**
 * Lists a folder of submissions, and reports the entries that are ignored or have no known author.
 * @throws UsageError if the folder is missing, if two submissions have the same name, or if a platform's metadata is unreadable
 */
export function submissionsIn(folder: string, listener: Listener): Holdings {
  if (!existsSync(folder) || !statSync(folder).isDirectory())
    throw new UsageError(`There is no folder ${folder}. Name a folder that has a folder or a zip for each submission.`);
  const held = handedIn(realPath(folder));
  if (held.texts.length > 0)
    listener.note(
      line`These entries were ignored, because they are typed text or links, not uploaded files: ${someNames(held.texts)}.`,
    );
  if (held.unlisted.length > 0)
    listener.note(
      line`These submissions have no entry in ${shownLine(METADATA_FILE)}, so their authors are unknown: ${someNames(held.unlisted)}.`,
    );
  return held;
}
