/**
 * An in-memory file system for a Go server, so that the program can write a log file as it would on a laptop. It never
 * touches real files, other servers can't see it, and a crash erases it. Paths must be absolute and normalized.
 *
 * Only the persister survives a crash. Text that is written to a file shows as a print, because nobody can open the
 * file later.
 */
import { ENVIRONMENT } from "./environment";

/** WASI's error numbers. */
const ERRORS = {
  badDescriptor: 8,
  exists: 20,
  invalid: 28,
  isFolder: 31,
  tooManyOpen: 33,
  nameTooLong: 37,
  notFound: 44,
  noSpace: 51,
  notFolder: 54,
  notEmpty: 55,
} as const;

/**
 * A failed system call. It doesn't extend Error, because a stack trace is expensive and a program may fail a call in
 * every event.
 */
export class SystemCallError {
  constructor(readonly code: number) {}
}

export function fail(error: keyof typeof ERRORS): never {
  throw new SystemCallError(ERRORS[error]);
}

/**
 * The maximum number of bytes stored for all files. Writes beyond the limit still succeed, because a long log must not
 * fail a run.
 */
export const STORED_BYTES_MAX = 2 * 1_048_576;

/** The maximum number of files and folders. */
export const NAMES_MAX = 4_096;

const PATH_MAX = 1_024;

/** A file or a folder. */
export class FileNode {
  /** The file's length, which may exceed the number of bytes stored. */
  size = 0;
  stored: Buffer = Buffer.alloc(0);

  constructor(
    readonly kind: "file" | "folder" | "null" | "console",
    readonly number: number,
  ) {}
}

const DEVICES = { "/dev/null": "null", "/dev/stdout": "console", "/dev/stderr": "console" } as const;

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}

export class FileSystem {
  private readonly nodes = new Map([["/", new FileNode("folder", 1)]]);
  private lastNumber = 1;
  /** The total size of all file buffers. */
  private storedBytes = 0;

  constructor() {
    for (const path of [ENVIRONMENT.PWD, ENVIRONMENT.TMPDIR]) this.create(path, "folder");
    for (const [path, kind] of Object.entries(DEVICES)) this.create(path, kind);
    // Programs may listen on localhost for pprof, so that name must resolve. In WebAssembly, Go's network stays inside
    // the module.
    this.write(this.create("/etc/hosts", "file"), 0, Buffer.from("127.0.0.1 localhost\n"));
  }

  find(path: string): FileNode | undefined {
    return this.nodes.get(path);
  }

  get(path: string): FileNode {
    return this.find(path) ?? fail("notFound");
  }

  /**
   * Creates a file or folder and any missing parents, since a program may rely on folders from its author's machine.
   */
  create(path: string, kind: FileNode["kind"]): FileNode {
    if (this.nodes.has(path)) fail("exists");
    this.makeRoomFor(path);
    const node = new FileNode(kind, ++this.lastNumber);
    this.nodes.set(path, node);
    return node;
  }

  private makeRoomFor(path: string): void {
    if (path.length > PATH_MAX) fail("nameTooLong");
    const parent = this.find(parentOf(path)) ?? this.create(parentOf(path), "folder");
    if (parent.kind !== "folder") fail("notFolder");
    if (this.nodes.size >= NAMES_MAX) fail("noSpace");
  }

  /** Returns the paths of a folder's entries, oldest first. */
  list(folder: string): string[] {
    return [...this.nodes.keys()].filter((path) => path !== "/" && parentOf(path) === folder);
  }

  remove(path: string, isFolder: boolean): void {
    const node = this.get(path);
    if (isFolder !== (node.kind === "folder")) fail(isFolder ? "notFolder" : "isFolder");
    if (isFolder && (path === "/" || this.list(path).length > 0)) fail("notEmpty");
    this.resize(node, 0);
    this.nodes.delete(path);
  }

  rename(from: string, to: string): void {
    const isFolder = this.get(from).kind === "folder";
    if (from === to) return;
    if (from === "/" || to.startsWith(`${from}/`)) fail("invalid");
    const moved = [...this.nodes].filter(([path]) => path === from || path.startsWith(`${from}/`));
    if (moved.some(([path]) => path.length - from.length + to.length > PATH_MAX)) fail("nameTooLong");
    if (this.nodes.has(to)) this.remove(to, isFolder);
    this.makeRoomFor(to);
    for (const [path, node] of moved) {
      this.nodes.delete(path);
      this.nodes.set(to + path.slice(from.length), node);
    }
  }

  /** Reads from a file. The read reaches end-of-file where the stored bytes end. */
  read(file: FileNode, position: number, length: number): Buffer {
    return file.stored.subarray(position, Math.min(position + length, file.size));
  }

  write(file: FileNode, position: number, bytes: Buffer): void {
    if (file.kind !== "file") return;
    if (position + bytes.length > file.size) this.resize(file, position + bytes.length);
    if (position < file.stored.length) bytes.copy(file.stored, position);
  }

  resize(file: FileNode, size: number): void {
    if (file.kind !== "file") return;
    const { length } = file.stored;
    // False once the limit on stored bytes has cut off the file's end. Such a file's buffer never grows again.
    const isWhole = file.size <= length;
    if (size < file.size) this.reallocate(file, Math.min(size, length));
    else if (size > length && isWhole) this.reallocate(file, Math.max(size, 2 * length));
    file.size = size;
  }

  private reallocate(file: FileNode, requested: number): void {
    const others = this.storedBytes - file.stored.length;
    const stored = Buffer.alloc(Math.min(requested, STORED_BYTES_MAX - others));
    file.stored.copy(stored);
    file.stored = stored;
    this.storedBytes = others + stored.length;
  }
}
