/** Opens the folder of submissions that somebody named. */
import { existsSync, statSync } from "node:fs";
import { showName } from "../../submission/file-name";
import { METADATA_FILE } from "./gradescope-export";
import { handedIn, type Holdings } from "./handed-in";
import { realPath } from "../../base/real-path";
import { few } from "../../base/text/few";
import { joined, line, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import type { Listener } from "../listener";

/** Names that are told. */
const NAMES_SHOWN = 5;

/** Lists the first few names for a message. */
export function someNames(names: readonly string[]): Shown {
  return joined(few(names.map(showName), NAMES_SHOWN), ", ");
}

/**
 * Returns what a folder of submissions holds, and says what of it is nobody's submission.
 * @throws UsageError if there is no folder, if it has two submissions of one name, or if a platform's list can't be read
 */
export function submissionsIn(folder: string, listener: Listener): Holdings {
  if (!existsSync(folder) || !statSync(folder).isDirectory())
    throw new UsageError(`There is no folder ${folder}. Name a folder that has a folder or a zip for each submission.`);
  const held = handedIn(realPath(folder));
  if (held.texts.length > 0)
    listener.note(line`Ignored, because online text is no submission: ${someNames(held.texts)}.`);
  if (held.unlisted.length > 0)
    listener.note(line`No ${shownLine(METADATA_FILE)} says whose these are: ${someNames(held.unlisted)}.`);
  return held;
}
