/** What lies in a folder of submissions: whose it is, and which of several counts. */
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

/** What one student handed in. */
export interface HandedIn extends Clues {
  /** Of an archive without its ending. */
  name: string;
  /** A folder or a file; or files that were handed in one by one, by their own names. */
  path: string | ReadonlyMap<string, string>;
  /** The platform says that it was late. */
  isLate: boolean;
  /** Where the platform says it: milliseconds since 1970. */
  submittedAtMs?: number | undefined;
}

/** What a folder of submissions holds. */
export interface Holdings {
  /** By code units, and not by a host's locale. */
  submissions: HandedIn[];
  /** What doesn't count, as its owner has handed in something else. */
  strays: string[];
  /** Texts and links that were typed into the platform. They are no submissions. */
  texts: string[];
  /** Folders of Gradescope's that its list doesn't have, so that nobody knows whose they are. */
  unlisted: string[];
}

/** What systems leave in folders, and is nobody's. */
const LITTER = ["__MACOSX", "Thumbs.db", "desktop.ini", METADATA_FILE];

/** One name in the folder. */
interface Entry extends Omit<PlatformName, "platform">, Partial<Omit<Exported, "owner">> {
  platform?: PlatformName["platform"];
  name: string;
  path: string;
  /** A folder or a zip. */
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
 * Returns everything in a folder of submissions.
 * @throws UsageError if somebody has two folders or zips, and neither is newer
 * @throws FileError if Gradescope's list can't be read
 */
export function handedIn(folder: string): Holdings {
  const found = readdirSync(folder, { withFileTypes: true }).filter(
    ({ name }) => !name.startsWith(".") && !LITTER.includes(name),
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

/** Returns the newest folder or zip, or the files that were handed in one by one after it, the oldest first. */
function newestOf(owner: string, entries: readonly Entry[]): Entry[] {
  const inOrder = withoutOtherZips(entries).sort((a, b) => a.order - b.order || (a.name < b.name ? -1 : 1));
  const [whole, other] = inOrder.filter(({ isWhole }) => isWhole).reverse();
  if (other !== undefined && other.order === whole.order) {
    const isPair = isZip(whole.name) !== isZip(other.name);
    const which = isPair ? "a folder and a zip" : `${showName(other.name)} and ${showName(whole.name)}`;
    throw new UsageError(`There are two submissions ${showName(owner)}, ${which}: remove one of them.`);
  }
  const loose = inOrder.filter(({ isWhole, file }) => !isWhole && file !== "");
  const later = newestFiles(whole === undefined ? loose : loose.filter(({ order }) => order > whole.order));
  if (whole !== undefined && !later.some(({ file }) => isEntryFile(file) || file === languageOfFile(file)?.entryFile))
    return [whole];
  return later.length > 0 ? later : inOrder.slice(0, 1);
}

/** A student may upload a zip of logs or pictures beside the code. It must not take the code's place. */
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
