/**
 * Reads the source files or zips that a user opens in the playground, the kit's in-browser editor and tester. A zip
 * gives all its files, also those that the grader would ignore, because it may be the user's only backup.
 */
import { few } from "../base/text/few";
import { SUMS } from "../base/written-folder";
import { foldName, isPortable, isSystemFile, isTestFile, isZip, OWN_FOLDER, showName } from "../submission/file-name";
import { findSourceFolder } from "../submission/source-folder";
import { listSorted, Refusal, Unreadable, type Path, type Tree } from "../submission/tree";
import { decodeSource, FILE_BYTES_MAX } from "../submission/source-text";
import { isEntryFile, isMainFile, takeFiles, whyInvalidName } from "../submission/take";
import type { SubmittedFile } from "../submission/file-selection";
import { attach, isAttachment, recordSourceFolder, shownName } from "./attachments";
import { BrowserZip } from "./browser-zip";

interface ChosenFile {
  name: string;
  bytes: Uint8Array;
}

interface OpenedFiles {
  files: readonly SubmittedFile[];
  notes: readonly string[];
}

/**
 * The files that a submission must have: `main` is the replica's file, and `entries` are the files of the course's
 * services.
 */
export interface ExpectedFiles {
  protocol: string;
  main: string;
  entries: readonly string[];
}

const RAFT: ExpectedFiles = { protocol: "raft", main: "raft.ts", entries: [] };

/** Folders that tools fill. */
const GENERATED: readonly string[] = ["node_modules", ".git", ".raftlab"];

/** Each file gets a tab, and may unpack to a thousand times its size. */
const OPENED_MAX = 300;
const NAMED_MAX = 10;
/** The page holds all attachments in memory. */
const ATTACHED_BYTES_MAX = 50 * 2 ** 20;

/** The folders of a repository in which the student works. */
const OWN_FOLDERS: readonly string[] = ["starter", OWN_FOLDER];

function listFiles(tree: Tree, folder: Path = []): Path[] {
  const items = listSorted(tree, folder).filter(({ name }) => !GENERATED.includes(name) && !isSystemFile(name));
  return items.flatMap(({ name, kind }) =>
    kind === "folder" ? listFiles(tree, [...folder, name]) : [[...folder, name]],
  );
}

/** Returns a file's text, or undefined if the editor can't show it. */
function readEditable(tree: Tree, path: Path, name: string): string | undefined {
  try {
    return isPortable(name) ? decodeSource(tree.read(path, FILE_BYTES_MAX)) : undefined;
  } catch (error) {
    if (error instanceof Unreadable) return undefined;
    throw error;
  }
}

/** Returns the paths that a handout's checksums list, which are the course's files. */
function listCourseFiles(tree: Tree, paths: readonly Path[]): Set<string> {
  const listedIn = (sums: Path): string[] =>
    [...(readEditable(tree, sums, SUMS) ?? "").matchAll(/^\w{64} {2}(.+)/gm)].map(([, path]) =>
      [...sums.slice(0, -1), path].join("/"),
    );
  return new Set(paths.filter((path) => path.at(-1) === SUMS).flatMap(listedIn));
}

/** Lists the files of the student's folders, then her other files, and last the course's, since room may run out. */
function listOwnFirst(tree: Tree): Path[] {
  const paths = listFiles(tree);
  const ofCourse = listCourseFiles(tree, paths);
  const rankOf = (path: Path): number =>
    path.some((name) => OWN_FOLDERS.includes(name)) ? 0 : ofCourse.has(path.join("/")) ? 2 : 1;
  return paths.sort((one, other) => rankOf(one) - rankOf(other));
}

/**
 * Returns the subfolder in which these files belong, with a slash, or "". A file dialog doesn't tell which folder a
 * file came from, nor does a zip of that folder's files. Files that were chosen together stay together.
 */
function findSubfolder(names: readonly string[], known: readonly string[]): string {
  if (names.some((name) => known.includes(name) || isEntryFile(name))) return "";
  const folders = names.flatMap((name) =>
    known.filter((path) => path.endsWith(`/${name}`)).map((path) => path.slice(0, -name.length)),
  );
  return folders.at(0) ?? "";
}

function moveToSubfolder(files: readonly SubmittedFile[], known: readonly string[]): SubmittedFile[] {
  const folder = findSubfolder(
    files.map(({ name }) => name).filter((name) => !isAttachment(name)),
    known,
  );
  return files.map(({ name, text }) => ({ name: isAttachment(name) ? name : folder + name, text }));
}

function noteOn(names: readonly string[], sentence: string): string[] {
  return names.length === 0 ? [] : [`${sentence}: ${few(names, NAMED_MAX).join(", ")}.`];
}

/** Attaches these files as far as there is room, and names the others. */
function readAttachments(tree: Tree, paths: readonly Path[], entries: readonly string[]): OpenedFiles {
  const files: SubmittedFile[] = [];
  const left = [...tree.strays];
  let roomBytes = ATTACHED_BYTES_MAX;
  for (const path of paths) {
    const isEntry = isEntryFile(path.at(-1)!) || entries.includes(foldName(path.slice(-2).join("/")));
    try {
      // In the downloaded zip, the grader might take such a file in place of the editor's.
      if (isEntry || files.length === OPENED_MAX) throw new Unreadable("not attached");
      const bytes = tree.read(path, roomBytes);
      roomBytes -= bytes.length;
      files.push(attach(path, bytes));
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      left.push(showName(path.join("/")));
    }
  }
  const attached = files.map(({ name }) => showName(shownName(name)));
  const notes = [
    ...noteOn(attached, "These get no tab, but Download zip gives them back"),
    ...noteOn(left, "These stay only in the zip, so keep it"),
  ];
  return { files, notes };
}

/** Reads the text files in a folder of a zip for the editor, and the zip's other files as attachments. */
function readFolder(tree: Tree, folder: Path, entries: readonly string[]): OpenedFiles {
  const files: SubmittedFile[] = [];
  const others: Path[] = [];
  for (const path of listOwnFirst(tree)) {
    const name = path.slice(folder.length).join("/");
    const isInside = folder.every((each, i) => path[i] === each);
    const text = isInside && files.length < OPENED_MAX ? readEditable(tree, path, name) : undefined;
    if (text === undefined) others.push(path);
    else files.push({ name, text });
  }
  const { files: attached, notes } = readAttachments(tree, others, entries);
  return { files: attached.length === 0 ? files : [...files, ...attached, recordSourceFolder(folder)], notes };
}

function fromZip(
  { name, bytes }: ChosenFile,
  { protocol, main, entries }: ExpectedFiles,
  known: readonly string[],
): OpenedFiles {
  const refuse = (why: string): OpenedFiles => ({ files: [], notes: [`${name} ${why}`] });
  try {
    const tree = new BrowserZip(bytes);
    const place = findSourceFolder(tree, protocol, entries);
    const { files: found, notes } = readFolder(tree, place.folder, entries);
    const files = moveToSubfolder(found, known);
    const loaded = files
      .map((file) => foldName(file.name))
      .filter((each) => isEntryFile(each) || [main, ...entries].includes(each));
    const otherMain = loaded.includes(main) ? undefined : loaded.find(isMainFile);
    // Every protocol has a server.ts and a client.ts of its own.
    if (otherMain !== undefined)
      return refuse(`is for another protocol: it has ${otherMain}, and no ${main}. Choose its lab, and open it again.`);
    if (loaded.length > 0) return { files, notes: [...place.notes, ...notes] };
    const { ignored, problem = "" } = takeFiles(tree, place.folder, main, entries);
    // The zip may hold a submission in another language, which the grader accepts but the browser can't run.
    if (ignored.length === 0) throw new Refusal(problem);
    return refuse(`has no TypeScript submission, and the playground supports only TypeScript. ${problem}`);
  } catch (error) {
    if (error instanceof Refusal) return refuse(`is not a submission. ${error.message}`);
    throw error;
  }
}

/** A single file is added to the files in the editor, so it doesn't have to be a complete submission. */
function fromSingleFile({ name, bytes }: ChosenFile): OpenedFiles {
  try {
    const why = isTestFile(name) ? "it is a test, and the playground doesn't run your own tests" : whyInvalidName(name);
    if (why !== undefined) throw new Unreadable(why);
    return { files: [{ name, text: decodeSource(bytes) }], notes: [] };
  } catch (error) {
    if (error instanceof Unreadable) return { files: [], notes: [`Can't open ${name}: ${error.message}.`] };
    throw error;
  }
}

/**
 * Returns the contents of the chosen files by name, with the attachments.
 *
 * @param known the files that the lab part needs, and those that the user has added
 */
export function readChosenFiles(
  chosen: readonly ChosenFile[],
  expected = RAFT,
  known: readonly string[] = [],
): { files: Record<string, string>; notes: string[] } {
  const zips = chosen.filter(({ name }) => isZip(name)).map((file) => fromZip(file, expected, known));
  const singles = chosen.filter(({ name }) => !isZip(name)).map(fromSingleFile);
  const files = [
    ...zips.flatMap((zip) => zip.files),
    ...moveToSubfolder(
      singles.flatMap((each) => each.files),
      known,
    ),
  ];
  return {
    files: Object.fromEntries(files.map(({ name, text }) => [name, text])),
    notes: [...zips, ...singles].flatMap(({ notes }) => notes),
  };
}
