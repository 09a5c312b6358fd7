/** Converts the list of submissions in a download of version 0.12. */
import { basename } from "node:path";
import { listFolder } from "../../../base/disk";

type Attempt = { folder: string; version: string; missing: string[] };

/**
 * Version 0.12 didn't list the earlier attempts. It named them FOLDER, FOLDER-2 and so on, and forgot their times.
 *
 * @param path the folder that holds them
 */
export function withEarlierAttempts<Listed extends { folder: string; earlier?: Attempt[] | undefined }>(
  submissions: readonly Listed[],
  path: string,
): (Listed & { earlier: Attempt[] })[] {
  const names = listFolder(path);
  const folders = new Set(submissions.map(({ folder }) => folder));
  const unlisted = (folder: string): Attempt[] =>
    names
      .filter((name) => name === folder || (name.replace(/-\d+$/, "") === folder && !folders.has(name)))
      .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
      .map((name) => ({ folder: `${basename(path)}/${name}`, version: name, missing: [] }));
  return submissions.map((each) => ({ ...each, earlier: each.earlier ?? unlisted(each.folder) }));
}
