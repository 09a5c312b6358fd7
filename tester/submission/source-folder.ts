/**
 * Finds the folder with the source files in a submission. Students often zip their whole repository, or a parent
 * folder.
 *
 * An entry file is one that a lab loads: raft.ts, replica.ts, server.ts or client.ts. The first two are main files,
 * which hold the replica. `entries` lists the files that the course's services load, which may be in a subfolder.
 */
import { few } from "../base/text/few";
import { archiveEnding, foldName, isSystemFile, OWN_FOLDER, showName } from "./file-name";
import { languageOfFile, loadLanguages } from "./languages";
import { surveyFiles } from "./survey";
import { isEntryFile, isMainFile, takeFiles } from "./take";
import type { SourceLocation } from "./file-selection";
import { listSorted, Refusal, type TreeItem, type Path, type Tree } from "./tree";

/** The maximum number of folders with an entry file that are compared. */
const COMPARED_MAX = 5;

/** Matches a folder that plainly holds an earlier version. */
const BACKUP = /(^|[-_. ])(old|bak|backups?)$/i;

/** The number of wrapper folders that are entered before the whole tree is searched. */
const WRAPPER_DEPTH_MAX = 4;

function folderNamed(items: readonly TreeItem[], folderName: string): string | undefined {
  const found = items.filter(({ name, kind }) => kind === "folder" && foldName(name) === folderName);
  return (found.find(({ name }) => name === folderName) ?? found.at(0))?.name;
}

/**
 * Finds the starter folder in a copy of the handout. If starter/ has a subfolder named after the protocol, uses that.
 */
function findStarterFolder(
  tree: Tree,
  { folder, notes }: SourceLocation,
  items: readonly TreeItem[],
  protocol: string,
  serviceFolders: readonly string[],
): SourceLocation | undefined {
  const name = folderNamed(items, "starter");
  if (name === undefined) return undefined;
  const protocolFolder = folderNamed(listSorted(tree, [...folder, name]), protocol);
  const segments = protocolFolder === undefined ? [name] : [name, protocolFolder];
  const starter = [...folder, ...segments];
  const isEntry = ({ kind, name }: TreeItem): boolean =>
    kind === "file" ? isEntryFile(name) : serviceFolders.includes(foldName(name));
  if (!listSorted(tree, starter).some(isEntry)) return undefined;
  const where = `${segments.join("/")}/`;
  const note = `The grader uses only the files in ${where}, and runs its own tester.`;
  const entryFilesOutside = items.filter((item) => isEntryFile(item.name));
  const warnings = entryFilesOutside.map(
    (stray) => `${stray.name} outside starter/ is ignored: the grader uses the one in ${where}.`,
  );
  return { folder: starter, notes: [...notes, note, ...warnings] };
}

/**
 * Returns the item that may contain code, if there is exactly one. Reports, READMEs and the student's tests don't
 * count.
 */
function onlyCodeIn(items: readonly TreeItem[]): TreeItem | undefined {
  const isHidden = (name: string): boolean =>
    name.startsWith(".") || ["node_modules", OWN_FOLDER].includes(name) || isSystemFile(name);
  const mayHoldCode = ({ name, kind }: TreeItem): boolean =>
    kind !== "file" ||
    /\.ts$/i.test(name) ||
    languageOfFile(foldName(name)) !== undefined ||
    archiveEnding(name) !== undefined;
  const [only, ...others] = items.filter((item) => !isHidden(item.name) && mayHoldCode(item));
  return others.length === 0 ? only : undefined;
}

/**
 * Returns the folder with the source files: the top folder, or starter/ in a copy of the handout, either of which may
 * be nested in an archive's wrapper folders. Other languages have their own rules. Failing those, it searches for an
 * entry file.
 *
 * @param entries the files that the course's services load. A folder that contains one is part of the submission.
 * @throws Refusal if a folder on the way has too many entries, or if several folders may be meant
 */
export function findSourceFolder(tree: Tree, protocol: string, entries: readonly string[] = []): SourceLocation {
  try {
    const place = findTypeScriptFolder(tree, protocol, entries);
    if (listSorted(tree, place.folder).some(({ name }) => isEntryFile(name))) return place;
    return findInOtherLanguage(tree) ?? searchFolders(tree, place, protocol, entries);
  } catch (error) {
    // A package in another language may contain thousands of log files.
    const place = error instanceof Refusal ? findInOtherLanguage(tree) : undefined;
    if (place === undefined) throw error;
    return place;
  }
}

/** Returns the items that pass the test, or all of them if none does. */
function narrowIfPossible<T>(items: readonly T[], isBetter: (item: T) => boolean): readonly T[] {
  return items.some(isBetter) ? items.filter(isBetter) : items;
}

/**
 * Returns the outermost folders with an entry file. A main file beats a service's file, and any folder beats a backup.
 */
function findFoldersWithCode(tree: Tree, entries: readonly string[]): readonly Path[] {
  const found = surveyFiles(tree).files.flatMap((file) => {
    // How many names to drop from the file's path to get the submission's folder: 2 for a service's file in its
    // subfolder, 1 for an entry file, and 0 for a file that shows nothing.
    const depth = entries.includes(foldName(file.slice(-2).join("/"))) ? 2 : Number(isEntryFile(file.at(-1)!));
    return depth === 0 ? [] : [{ folder: file.slice(0, -depth), isMain: isMainFile(file.at(-1)!) }];
  });
  const outermost: Path[] = [];
  for (const { folder } of narrowIfPossible(found, ({ isMain }) => isMain))
    if (!outermost.some((outer) => outer.every((name, i) => name === folder[i]))) outermost.push(folder);
  return narrowIfPossible(outermost, (folder) => !folder.some((name) => BACKUP.test(name)));
}

/**
 * Searches the whole tree, and returns the one folder with code. Identical folders count as one. Returns `usual`, the
 * expected place, if it has a service's files or if there is no code anywhere.
 *
 * @throws Refusal if several folders have different code
 */
function searchFolders(
  tree: Tree,
  usual: SourceLocation,
  protocol: string,
  entries: readonly string[],
): SourceLocation {
  const filesIn = (folder: Path): unknown[] => takeFiles(tree, folder, undefined, entries).files;
  const found = filesIn(usual.folder).length > 0 ? [] : findFoldersWithCode(tree, entries);
  if (found.length === 0) return usual;
  if (found.length > COMPARED_MAX || new Set(found.map((folder) => JSON.stringify(filesIn(folder)))).size > 1) {
    const names = few(
      found.map((folder) => showName(`${folder.join("/")}/`)),
      COMPARED_MAX,
    );
    throw new Refusal(`The submission has code in several folders: ${names.join(", ")}.`, "Submit only one of them.");
  }
  const protocolFolder = found[0].at(-1) === "starter" ? folderNamed(listSorted(tree, found[0]), protocol) : undefined;
  const folder = protocolFolder === undefined ? found[0] : [...found[0], protocolFolder];
  return { folder, notes: [`The submitted files are in the folder ${showName(folder.join("/"))}.`] };
}

function findInOtherLanguage(tree: Tree): SourceLocation | undefined {
  return loadLanguages().reduce<SourceLocation | undefined>(
    (found, language) => found ?? language.place(tree),
    undefined,
  );
}

/**
 * Descends through wrapper folders, each of which is the only item with code in its parent, until it finds starter/ or
 * the sources.
 */
function findTypeScriptFolder(tree: Tree, protocol: string, entries: readonly string[]): SourceLocation {
  const serviceFolders = entries.filter((path) => path.includes("/")).map((path) => path.split("/")[0]);
  let place: SourceLocation = { folder: [], notes: [] };
  for (let wrapperDepth = 0; ; wrapperDepth++) {
    const items = listSorted(tree, place.folder);
    const starter = findStarterFolder(tree, place, items, protocol, serviceFolders);
    if (starter !== undefined) return starter;
    const only = onlyCodeIn(items);
    if (only?.kind !== "folder" || wrapperDepth === WRAPPER_DEPTH_MAX) return place;
    // A service's own subfolder is part of the submission, and not a wrapper around it.
    const isServiceFile = ({ name }: TreeItem): boolean => entries.includes(foldName(`${only.name}/${name}`));
    if (listSorted(tree, [...place.folder, only.name]).some(isServiceFile)) return place;
    place = {
      folder: [...place.folder, only.name],
      notes: [`The submitted files are in the folder ${showName(only.name)}.`],
    };
  }
}
