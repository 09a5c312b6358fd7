/** A submission as a tree of files and folders, backed by a folder on disk, an archive, or memory. */
import { byName } from "../base/sort-by";

/** An entry in a folder. A link has the kind "link", regardless of what it points to. */
export interface TreeItem {
  name: string;
  kind: "file" | "folder" | "link" | "other";
}

/** A path as a list of names, starting at the top of the tree. The empty list is the top itself. */
export type Path = readonly string[];

export interface Tree {
  /** Entries whose paths are outside the tree, each with its reason, formatted like `Submission.ignored`. */
  readonly strays: readonly string[];
  /** Lists a folder in any order, without following links. @throws Refusal if it has more than `max` entries */
  list(folder: Path, max: number): TreeItem[];
  /**
   * Reads a file. Reads only a regular file, even if the entry has changed since it was listed.
   *
   * @throws Unreadable if the file can't be read, or is larger than `maxBytes`
   */
  read(file: Path, maxBytes: number): Uint8Array;
  /** Opens a file of any size for random access, if the tree is on disk. */
  open?(file: Path): Bytes;
  close(): void;
}

/** A file with random access, such as a zip. */
export interface Bytes {
  readonly size: number;
  /** Reads `length` bytes starting at `position`, or fewer at the end of the file. */
  read(position: number, length: number): Uint8Array;
  close(): void;
}

/** The number of bytes to read at a time. Compressed ones can expand about a thousandfold. */
const PIECE_BYTES = 8_192;

/** Yields the bytes from `begin` to `end` in small pieces. */
export function* readInPieces(file: Bytes, begin = 0, end = file.size): Generator<Uint8Array> {
  for (let at = begin; at < end; at += PIECE_BYTES) yield file.read(at, Math.min(PIECE_BYTES, end - at));
}

/** The maximum number of entries in one folder of a submission. */
export const NAMES_MAX = 1_000;

/** Lists a folder, sorted by character code so that the order doesn't depend on the file system. */
export function listSorted(tree: Tree, folder: Path): TreeItem[] {
  return tree.list(folder, NAMES_MAX).sort(byName);
}

/** Rejects a whole submission. The message is a full sentence. */
export class Refusal extends Error {
  /** @param advice a sentence that tells the student what to do, and ends the message */
  constructor(
    readonly what: string,
    readonly advice?: string,
  ) {
    super(advice === undefined ? what : `${what} ${advice}`);
  }
}

/** Rejects one file. The message is a phrase, such as `a link, and links are not followed`. */
export class Unreadable extends Error {}

export function makeTooManyFilesError(max: number): Refusal {
  return new Refusal(`A folder of the submission has more than ${max} files: submit only the source files.`);
}

export function makeTooLargeError(maxBytes: number): Unreadable {
  return new Unreadable(`larger than ${maxBytes / 1_024} KiB`);
}
