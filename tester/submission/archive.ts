/**
 * Opens an archive. Its first bytes decide the format, because students rename archives to get past an upload filter.
 */
import { archiveEnding, isReadableArchive, isZip } from "./file-name";
import { isGzip } from "./tar-stream";
import { TarTree } from "./tar-tree";
import { Refusal, Unreadable, type Bytes, type Path, type Tree } from "./tree";
import { ZipTree } from "./zip-tree";

/** The maximum size of an archive inside another one, which must be held in memory. */
const INNER_BYTES_MAX = 32 * 1_048_576;

/** @throws Refusal if the archive is damaged, too large or in another format */
export function openArchive(name: string, file: Bytes): Tree {
  const start = file.read(0, 2);
  try {
    if (String.fromCharCode(...start) === "PK" || (isZip(name) && !isGzip(start))) return new ZipTree(file);
    if (isGzip(start) || isReadableArchive(name)) return new TarTree(file);
    throw new Refusal(`The file is a ${archiveEnding(name)} archive, which raftlab can't read.`, "Submit a zip.");
  } catch (error) {
    file.close();
    throw error;
  }
}

/** Opens an archive that is a file of a tree. @throws Refusal */
export function openInnerArchive(tree: Tree, file: Path): Tree {
  return openArchive(file.at(-1)!, tree.open?.(file) ?? readIntoMemory(tree, file));
}

function readIntoMemory(tree: Tree, file: Path): Bytes {
  try {
    const bytes = tree.read(file, INNER_BYTES_MAX);
    return { size: bytes.length, read: (at, length) => bytes.subarray(at, at + length), close: () => undefined };
  } catch (error) {
    throw error instanceof Unreadable ? new Refusal(`An inner archive can't be used: ${error.message}.`) : error;
  }
}
