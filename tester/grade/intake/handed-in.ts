/** Lists a folder of submissions: who owns each one, and which one counts if a student has several. */
import { readdirSync, type Dirent } from "node:fs";
import { join } from "node:path";
import { groupBy } from "../../base/group-by";
import { ownNames } from "./canvas-versions";
import { archiveEnding, isZip, showName } from "../../submission/file-name";
import { languageOfFile } from "../../submission/languages";
import { gradescopeExport, METADATA_FILE, type Exported } from "./gradescope-export";
import { sharedStart, type Clues } from "./clues";
import { platformNames, type PlatformName } from "./platform-name";
import { collectSubmission, isEntryFile } from "./submission";
import { UsageError } from "../../base/usage-error";

export interface HandedIn extends Clues {
  /** The submission's name, without an archive's extension. */
  name: string;
  /** A folder or a file, or the paths of separately uploaded files by their original names. */
  path: string | ReadonlyMap<string, string>;
  /** The platform marked the submission as late. */
  isLate: boolean;
  /** The submission time in milliseconds since 1970, if the platform provides it. */
  submittedAtMs?: number | undefined;
}

export interface Holdings {
  /** Sorted by code unit, so that the order doesn't depend on the locale. */
  submissions: HandedIn[];
  /** Files that are ignored because the same student submitted something else. */
  strays: string[];
  /** Text entries and links that were typed into the platform. They don't count as submissions. */
  texts: string[];
  /** Gradescope folders that are missing from its metadata, so their authors are unknown. */
  unlisted: string[];
}

const SYSTEM_FILES = ["__MACOSX", "Thumbs.db", "desktop.ini", METADATA_FILE];

interface Entry extends Omit<PlatformName, "platform">, Partial<Omit<Exported, "owner">> {
  platform?: PlatformName["platform"];
  name: string;
  path: string;
  /** The entry is a folder or a zip, not a single source file. */
  isWhole: boolean;
}

function entryOf(folder: string, entry: Dirent, said: Exported | PlatformName | undefined): Entry {
  const { name } = entry;
  const ending = entry.isFile() ? (archiveEnding(name) ?? "") : "";
  const plain = { owner: name.slice(0, name.length - ending.length), file: "", isLate: false, order: 0, isText: false };
  const isWhole = entry.isDirectory() || (entry.isFile() && isZip(name));
  return { ...plain, ...said, name, path: join(folder, name), isWhole };
}

/**
 * Lists a folder of submissions.
 * @throws UsageError if a student has two folders or zips, and neither is newer
 * @throws FileError if Gradescope's metadata is unreadable
 */
export function handedIn(folder: string): Holdings {
  const found = readdirSync(folder, { withFileTypes: true }).filter(
    ({ name }) => !name.startsWith(".") && !SYSTEM_FILES.includes(name),
  );
  const exported = gradescopeExport(folder);
  const named = platformNames(found.map(({ name }) => name));
  const all = found.map((each) => entryOf(folder, each, exported.get(each.name) ?? named.get(each.name)));
  const files = all.filter(({ isText }) => !isText);
  const owners = groupBy(files, ({ owner }) => owner);
  const chosen = [...owners].map(([name, entries]) => ({ name, used: newestOf(name, entries) }));
  const start = sharedStart([...owners.keys()]);
  const used = new Set(chosen.flatMap((each) => each.used.map(({ name }) => name)));
  const namesOf = (isWanted: (entry: Entry) => boolean): string[] =>
    all
      .filter(isWanted)
      .map(({ name }) => name)
      .sort();
  return {
    submissions: chosen
      .map(({ name, used }) => submissionOf(name, used, start))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
    strays: namesOf(({ name, isText }) => !isText && !used.has(name)),
    texts: namesOf(({ isText }) => isText),
    unlisted: namesOf(({ name, owner }) => name === owner && /^submission_\d+$/.test(name)),
  };
}

/** Returns the newest folder or zip. If later uploads include an entry file such as raft.ts, returns those, oldest first. */
function newestOf(owner: string, entries: readonly Entry[]): Entry[] {
  const inOrder = withoutOtherZips(entries).sort((a, b) => a.order - b.order || (a.name < b.name ? -1 : 1));
  const [whole, other] = inOrder.filter(({ isWhole }) => isWhole).reverse();
  if (other !== undefined && other.order === whole.order) {
    const isPair = isZip(whole.name) !== isZip(other.name);
    const which = isPair ? "a folder and a zip" : `${showName(other.name)} and ${showName(whole.name)}`;
    throw new UsageError(`There are two submissions named ${showName(owner)}, ${which}: remove one of them.`);
  }
  const loose = inOrder.filter(({ isWhole, file }) => !isWhole && file !== "");
  const later = newestFiles(whole === undefined ? loose : loose.filter(({ order }) => order > whole.order));
  if (whole !== undefined && !later.some(({ file }) => isEntryFile(file) || file === languageOfFile(file)?.entryFile))
    return [whole];
  return later.length > 0 ? later : inOrder.slice(0, 1);
}

/** Drops zips without code. A student may upload a zip of logs or pictures, and it must not replace the code. */
function withoutOtherZips(entries: readonly Entry[]): Entry[] {
  if (entries.length === 1 || entries[0].platform === undefined) return [...entries];
  const hasCode = ({ path }: Entry): boolean => collectSubmission(path).problem === undefined;
  const kept = entries.filter((entry) => !entry.isWhole || hasCode(entry));
  return kept.some(({ isWhole, file }) => isWhole || /\.(ts|go)$/i.test(file)) ? kept : [...entries];
}

/** Returns the newest upload of each file, under the name that its student gave it. */
function newestFiles(uploads: readonly Entry[]): Entry[] {
  if (uploads[0]?.platform !== "Canvas") return [...uploads];
  const names = ownNames(uploads);
  return [...new Map(uploads.map((entry, i) => [names[i], { ...entry, file: names[i] }])).values()];
}

function submissionOf(name: string, used: readonly Entry[], start: string): HandedIn {
  const [{ file, isWhole, path, submittedAtMs, submitters, platform }] = used;
  const isLoose = !isWhole && file !== "";
  return {
    name,
    path: isLoose ? new Map(used.map((each) => [each.file, each.path])) : path,
    isLate: used.some(({ isLate }) => isLate),
    submittedAtMs,
    submitters,
    platform,
    start,
  };
}
