/** Collects the files to grade from a folder, a zip or separate uploads. tester/submission/ decides which files count. */
import { lstatSync } from "node:fs";
import { join } from "node:path";
import { few } from "../../base/text/few";
import { interfaceOf } from "../../run/gate/compile";
import { machineSentence, systemCode } from "../../base/machine-error";
import { defaultProtocol } from "../../course/registry";
import { sealOf } from "../../run/gate/seal";
import { archiveEnding, isZip, showName } from "../../submission/file-name";
import { FolderTree, isMachineError, openBytes } from "../../submission/folder-tree";
import { onlyZipIn, placeOf } from "../../submission/place";
import { takeFiles, type SubmittedFile, type Taken } from "../../submission/take";
import { Refusal, type Tree } from "../../submission/tree";
import { ZipTree } from "../../submission/zip-tree";
import { LooseFiles } from "./loose-files";
import { serviceFiles } from "../../course/roles";

export { FILE_BYTES_MAX } from "../../submission/source-text";
export { isEntryFile, type SubmittedFile } from "../../submission/take";

const STRAYS_MAX = 20;

/** Returns the submission's hash: the SHA-256 of its files' names and contents, in hex. */
export function hashOf(files: readonly SubmittedFile[]): string {
  return sealOf(files.map(({ name, text }) => ({ name, contents: text })));
}

/** Shortens a submission's hash for display. `raftlab replay --expect submission:…` accepts this form. */
export function shortHash(hash: string): string {
  return hash.slice(0, 12);
}

export interface Submission extends Taken {
  /** The one of the notes that states only the obvious, if any. */
  routineNote?: string | undefined;
  /** The folder that holds the files. Absent for a zip. */
  folder?: string | undefined;
  /** Set if the machine caused the problem, not the student. The sentence says what to do. */
  fault?: string | undefined;
}

interface Found {
  tree: Tree;
  notes: string[];
  /** Absent unless the files are in a real folder. */
  folder?: string | undefined;
}

/** @throws Refusal if the path is neither a folder nor a zip */
function treeAt(path: string | ReadonlyMap<string, string>): Found {
  if (typeof path !== "string") return { tree: new LooseFiles(path), notes: [] };
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found === undefined) throw new Refusal("The path doesn't exist.");
  if (found.isSymbolicLink()) throw new Refusal("The path is a link, and links are not followed.");
  if (found.isDirectory()) {
    const zip = onlyZipIn(new FolderTree(path));
    if (zip === undefined) return { tree: new FolderTree(path), notes: [], folder: path };
    return { tree: new ZipTree(openBytes(join(path, zip))), notes: [`The files were read from ${showName(zip)}.`] };
  }
  if (found.isFile() && isZip(path)) return { tree: new ZipTree(openBytes(path)), notes: [] };
  const ending = archiveEnding(path);
  if (ending !== undefined)
    throw new Refusal(`The file is a ${ending} archive, which raftlab can't read. Submit a zip.`);
  throw new Refusal("The file isn't a zip. Submit a zip of the .ts files.");
}

function collectFrom({ tree, notes, folder }: Found, protocol: string): Submission {
  try {
    const place = placeOf(tree, protocol, serviceFiles());
    const taken = takeFiles(tree, place.folder, interfaceOf(protocol).replica.file, serviceFiles());
    return {
      ...taken,
      ignored: [...few(tree.strays, STRAYS_MAX, "more such names"), ...taken.ignored],
      notes: [...notes, ...place.notes, ...taken.notes],
      routineNote: place.routineNote,
      folder: folder !== undefined && place.folder.length > 0 ? join(folder, ...place.folder) : folder,
    };
  } finally {
    tree.close();
  }
}

/**
 * Collects the files to grade from a folder or a zip. If all of a folder's code is in one zip, that zip is used. If the
 * submission is a copy of the handout, only starter/ is used. It runs nothing, writes nothing and never follows a link. Problems
 * with the submission are returned, not thrown.
 * @param path a folder or a zip, or the paths of separate files by their names
 * @param protocol the protocol of the labs that are being graded
 */
export function collectSubmission(
  path: string | ReadonlyMap<string, string>,
  protocol: string = defaultProtocol(),
): Submission {
  const nothing = { files: [], ignored: [], notes: [] };
  try {
    return collectFrom(treeAt(path), protocol);
  } catch (error) {
    if (error instanceof Refusal) return { ...nothing, problem: error.message };
    const code = systemCode(error);
    if (code === undefined) throw error;
    const problem = `The submission can't be read: ${code}.`;
    return isMachineError(error) ? { ...nothing, problem, fault: machineSentence(error) } : { ...nothing, problem };
  }
}
