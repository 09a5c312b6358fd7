/**
 * Reads the source files or zips that a user opens in the playground, the kit's in-browser editor and tester. It uses
 * the grader's checks and messages.
 */
import { isTestFile, isZip } from "../submission/file-name";
import { findSourceFolder } from "../submission/source-folder";
import { Refusal, Unreadable } from "../submission/tree";
import { decodeSource } from "../submission/source-text";
import { takeFiles, whyInvalidName } from "../submission/take";
import { ZipTree } from "../submission/zip-tree";
import type { SubmittedFile } from "../submission/file-selection";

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

function fromZip({ name, bytes }: ChosenFile, { protocol, main, entries }: ExpectedFiles): OpenedFiles {
  const read = (position: number, length: number): Uint8Array => bytes.subarray(position, position + length);
  try {
    const tree = new ZipTree({ size: bytes.length, read, close: () => undefined });
    const place = findSourceFolder(tree, protocol, entries);
    const { files, ignored, notes, problem } = takeFiles(tree, place.folder, main, entries);
    // The zip may hold a submission in another language, which the grader accepts but the browser can't run.
    if (problem !== undefined && ignored.length > 0)
      return {
        files,
        notes: [`${name} has no TypeScript submission, and the playground supports only TypeScript. ${problem}`],
      };
    if (problem !== undefined) throw new Refusal(problem);
    return { files, notes: [...place.notes, ...notes] };
  } catch (error) {
    if (error instanceof Refusal) return { files: [], notes: [`${name} is not a submission. ${error.message}`] };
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

/** Returns the contents of the chosen files by name. A zip contributes the submission that it contains. */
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
