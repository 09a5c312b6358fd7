/**
 * Reads the source files or zips that a user opens in the playground, the kit's in-browser editor and tester. A zip
 * gives all its text files, also those that the grader would ignore, because it may be the user's only backup.
 */
import { few } from "../base/text/few";
import { foldName, isPortable, isSystemFile, isTestFile, isZip, showName } from "../submission/file-name";
import { findSourceFolder } from "../submission/source-folder";
import { listSorted, Refusal, Unreadable, type Path, type Tree } from "../submission/tree";
import { decodeSource, FILE_BYTES_MAX } from "../submission/source-text";
import { isEntryFile, isMainFile, takeFiles, whyInvalidName } from "../submission/take";
import type { SubmittedFile } from "../submission/file-selection";
import { openZip } from "./browser-zip";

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

function listFiles(tree: Tree, folder: Path = []): Path[] {
  const items = listSorted(tree, folder).filter(({ name }) => !GENERATED.includes(name) && !isSystemFile(name));
  return items.flatMap(({ name, kind }) =>
    kind === "folder" ? listFiles(tree, [...folder, name]) : [[...folder, name]],
  );
}

/** Reads all text files in a folder of a zip, and names the zip's other files. */
function readFolder(tree: Tree, folder: Path): OpenedFiles {
  const files: SubmittedFile[] = [];
  const left = [...tree.strays];
  const outside = new Set<string>();
  for (const path of listFiles(tree)) {
    const name = path.slice(folder.length).join("/");
    const fork = folder.findIndex((each, i) => path[i] !== each);
    try {
      if (fork >= 0) outside.add(showName(path.slice(0, fork + 1).join("/")));
      else if (!isPortable(name)) throw new Unreadable("a name that some operating systems don't allow");
      else if (files.length === OPENED_MAX) throw new Unreadable(`beyond the first ${OPENED_MAX} files`);
      else files.push({ name, text: decodeSource(tree.read(path, FILE_BYTES_MAX)) });
    } catch (error) {
      if (!(error instanceof Unreadable)) throw error;
      left.push(`${showName(name)} (${error.message})`);
    }
  }
  const names = few([...left, ...outside], NAMED_MAX).join(", ");
  return { files, notes: names === "" ? [] : [`These stay only in the zip, so keep it: ${names}.`] };
}

function fromZip({ name, bytes }: ChosenFile, { protocol, main, entries }: ExpectedFiles): OpenedFiles {
  const refuse = (why: string): OpenedFiles => ({ files: [], notes: [`${name} ${why}`] });
  try {
    const tree = openZip(bytes);
    const place = findSourceFolder(tree, protocol, entries);
    const { files, notes } = readFolder(tree, place.folder);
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

/** Returns the contents of the chosen files by name. */
export function readChosenFiles(
  chosen: readonly ChosenFile[],
  expected = RAFT,
): { files: Record<string, string>; notes: string[] } {
  const opened = chosen.map((file) => (isZip(file.name) ? fromZip(file, expected) : fromSingleFile(file)));
  return {
    files: Object.fromEntries(opened.flatMap(({ files }) => files.map(({ name, text }) => [name, text]))),
    notes: opened.flatMap(({ notes }) => notes),
  };
}
