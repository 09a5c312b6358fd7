/** Reads a submission from the file system. */
import { closeSync, constants, fstatSync, opendirSync, openSync, type Dirent } from "node:fs";
import { join } from "node:path";
import { systemCode, withFile } from "../base/machine-error";
import { readAt } from "../base/read-part";
import { nameFromDisk, pathOnDisk } from "./disk-name";
import {
  Refusal,
  makeTooLargeError,
  makeTooManyFilesError,
  Unreadable,
  type Bytes,
  type TreeItem,
  type Path,
  type Tree,
} from "./tree";

/** Flags that open a file for reading without following a link or blocking on a pipe. */
const SAFE_READ_FLAGS = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);

/**
 * Error codes that the submission itself can cause, through its permissions, links, names or file types. All other
 * errors, such as disk failures or exhausted resources, are the machine's fault.
 */
const SUBMISSION_ERRORS: ReadonlySet<string> = new Set([
  "EACCES",
  "EPERM",
  "ELOOP",
  "ENAMETOOLONG",
  "ENXIO",
  "ENODEV",
  "EISDIR",
  "ENOTDIR",
  "EINVAL",
  "EOPNOTSUPP",
  "ENOTSUP",
  "EOVERFLOW",
  "EFBIG",
  "ETXTBSY",
]);

/** Whether an error from reading a submission is the machine's fault. */
export function isMachineError(error: unknown): boolean {
  const code = systemCode(error);
  return code !== undefined && !SUBMISSION_ERRORS.has(code);
}

export class FolderTree implements Tree {
  readonly strays = [];

  constructor(private readonly top: string) {}

  list(folder: Path, max: number): TreeItem[] {
    const path = join(this.top, ...folder);
    const opened = withFile(path, () => opendirSync(pathOnDisk(path), { encoding: "buffer" as BufferEncoding }));
    try {
      const items: TreeItem[] = [];
      for (let entry = opened.readSync(); entry !== null; entry = opened.readSync()) {
        items.push({ name: nameFromDisk(Buffer.from(entry.name)), kind: kindOf(entry) });
        if (items.length > max) throw makeTooManyFilesError(max);
      }
      return items;
    } finally {
      opened.closeSync();
    }
  }

  read(file: Path, maxBytes: number): Buffer {
    try {
      return readRegularFile(join(this.top, ...file), maxBytes);
    } catch (error) {
      if (error instanceof Unreadable || isMachineError(error)) throw error;
      throw new Unreadable(`it can't be read: ${(error as NodeJS.ErrnoException).code ?? "unknown error"}`);
    }
  }

  open(file: Path): Bytes {
    return openBytes(join(this.top, ...file));
  }

  close(): void {
    // There is nothing to close: each file is closed right after it is read.
  }
}

function kindOf(entry: Dirent): TreeItem["kind"] {
  if (entry.isSymbolicLink()) return "link";
  if (entry.isDirectory()) return "folder";
  return entry.isFile() ? "file" : "other";
}

function readRegularFile(path: string, maxBytes: number): Buffer {
  const file = openSync(pathOnDisk(path), SAFE_READ_FLAGS);
  try {
    const found = fstatSync(file);
    if (!found.isFile()) throw new Unreadable("not a file");
    if (found.size > maxBytes) throw makeTooLargeError(maxBytes);
    return readAt(file, 0, found.size);
  } finally {
    closeSync(file);
  }
}

/** Opens a file for random access. @throws Refusal if it isn't a regular file */
export function openBytes(path: string): Bytes {
  const file = openSync(pathOnDisk(path), SAFE_READ_FLAGS);
  const found = fstatSync(file);
  const close = (): void => closeSync(file);
  if (found.isFile()) return { size: found.size, read: (position, length) => readAt(file, position, length), close };
  close();
  throw new Refusal("The submission is not a regular file.");
}
