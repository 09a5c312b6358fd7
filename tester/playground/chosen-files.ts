/**
 * Reads the source files or zips that a user opens in the playground, the kit's in-browser editor and tester. It uses
 * the grader's checks and messages.
 */
import { isTestFile, isZip } from "../submission/file-name";
import { placeOf } from "../submission/place";
import { Refusal, Unreadable } from "../submission/tree";
import { sourceText } from "../submission/source-text";
import { takeFiles, whyNotName } from "../submission/take";
import { ZipTree } from "../submission/zip-tree";
import type { SubmittedFile } from "../submission/file-selection";

interface Chosen {
  name: string;
  bytes: Uint8Array;
}

interface Opened {
  files: readonly SubmittedFile[];
  notes: readonly string[];
}

/**
 * The files that a submission must have: `main` is the replica's file, and `entries` are the files of the course's
 * services.
 */
export interface Expected {
  protocol: string;
  main: string;
  entries: readonly string[];
}

const RAFT: Expected = { protocol: "raft", main: "raft.ts", entries: [] };

function fromZip({ name, bytes }: Chosen, { protocol, main, entries }: Expected): Opened {
  const read = (position: number, length: number): Uint8Array => bytes.subarray(position, position + length);
  try {
    const tree = new ZipTree({ size: bytes.length, read, close: () => undefined });
    const place = placeOf(tree, protocol, entries);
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
function fromSingleFile({ name, bytes }: Chosen): Opened {
  try {
    const why = isTestFile(name) ? "it is a test, and the playground doesn't run your own tests" : whyNotName(name);
    if (why !== undefined) throw new Unreadable(why);
    return { files: [{ name, text: sourceText(bytes) }], notes: [] };
  } catch (error) {
    if (error instanceof Unreadable) return { files: [], notes: [`Can't open ${name}: ${error.message}.`] };
    throw error;
  }
}

/** Returns the contents of the chosen files by name. A zip contributes the submission that it contains. */
export function filesIn(
  chosen: readonly Chosen[],
  expected = RAFT,
): { files: Record<string, string>; notes: string[] } {
  const opened = chosen.map((file) => (isZip(file.name) ? fromZip(file, expected) : fromSingleFile(file)));
  return {
    files: Object.fromEntries(opened.flatMap(({ files }) => files.map(({ name, text }) => [name, text]))),
    notes: opened.flatMap(({ notes }) => notes),
  };
}
