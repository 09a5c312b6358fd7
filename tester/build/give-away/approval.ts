/**
 * Stops a release until the instructor has approved each starter file that isn't ours, and each stray file of a site.
 * No check can find every solution, such as one in comments, so she reads the new lines. Her answer is the file's hash
 * in the settings, because a yes would become a habit, and would cover the next edit too.
 */
import { join } from "node:path";
import { SETTINGS_FILE } from "../../base/kit-root";
import { UsageError } from "../../base/usage-error";
import type { FolderContents } from "../../base/written-folder";
import { courseSettings } from "../../grade/settings";
import { hashOfSource, textOfSource } from "./our-starter";

const HASH_CHARS = 16;

/** Returns the file's entry in `approvedFiles`. */
function entryOf(path: string, bytes: Buffer): string {
  return `${path} ${hashOfSource(bytes).slice(0, HASH_CHARS)}`;
}

/** Returns the file's name, and the numbered lines that its original lacks. */
function describeFile(name: string, bytes: Buffer, original: Buffer | undefined): string[] {
  const text = textOfSource(bytes);
  if (text.includes("\0")) return [`${name} isn't text, so open it yourself.`];
  const known = new Set(["", ...(original === undefined ? [] : textOfSource(original).split("\n"))]);
  const rows = text
    .split("\n")
    .flatMap((row, i) => (known.has(row) ? [] : `${String(i + 1).padStart(5)} | ${row.replaceAll("\t", "  ")}`));
  return rows.length === 0 ? [`${name} has no new lines.`] : [`${name} has these new lines:`, ...rows];
}

/**
 * @param files the files that need approval, by their paths in `folder`
 * @param originalOf returns a harmless version of a file, whose lines she needn't read
 * @throws UsageError if the settings lack the hash of one
 */
export function checkIsApproved(
  folder: string,
  files: FolderContents,
  originalOf: (path: string) => Buffer | undefined,
): void {
  const { approvedFiles = [] } = courseSettings();
  const waiting = [...files].filter(([path, bytes]) => !approvedFiles.includes(entryOf(path, bytes)));
  if (waiting.length === 0) return;
  // The earlier entries stay, because a handout or a site may still have those versions.
  const entries = [...approvedFiles, ...waiting.map(([path, bytes]) => entryOf(path, bytes))];
  const place = approvedFiles.length > 0 ? `replace approvedFiles in ${SETTINGS_FILE} with` : `add to ${SETTINGS_FILE}`;
  const rows = [
    "Nothing was written, because students would get files that you haven't approved.",
    ...waiting.flatMap(([path, bytes]) => describeFile(join(folder, path), bytes, originalOf(path))),
    `If they give away a solution or a secret, remove them. Otherwise, ${place} this line:`,
    `export const approvedFiles = [${entries.map((entry) => JSON.stringify(entry)).join(", ")}];`,
  ];
  throw new UsageError(rows.join("\n"));
}
