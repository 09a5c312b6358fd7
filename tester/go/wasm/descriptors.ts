/**
 * The table of open file descriptors of one Go server, on top of its in-memory file system. It lasts from one boot
 * until the server crashes.
 */
import { fail, FileSystem, type FileNode } from "./file-system";

/** The descriptor of the root folder, from which Go opens every path. Lower descriptors are the standard streams. */
export const ROOT = 3;

/**
 * The limit on open files. It is high because a program may open its log file for every line, and let the GC close it.
 */
const OPEN_MAX = 65_536;

/** The flags of `open`. */
export interface OpenFlags {
  creates: boolean;
  isExclusive: boolean;
  truncates: boolean;
  wantsFolder: boolean;
  appends: boolean;
  writes: boolean;
}

export interface OpenFile extends Pick<OpenFlags, "appends" | "writes"> {
  node: FileNode;
  path: string;
  position: number;
}

export class Descriptors {
  readonly system = new FileSystem();
  private readonly files = new Map<number, OpenFile>();
  private last = ROOT;

  constructor() {
    const add = (descriptor: number, path: string): unknown =>
      this.files.set(descriptor, { node: this.system.get(path), path, position: 0, appends: false, writes: true });
    for (const [descriptor, path] of ["/dev/null", "/dev/stdout", "/dev/stderr", "/"].entries()) add(descriptor, path);
  }

  get(descriptor: number): OpenFile {
    return this.files.get(descriptor) ?? fail("badDescriptor");
  }

  open(path: string, { creates, isExclusive, truncates, wantsFolder, appends, writes }: OpenFlags): number {
    if (this.files.size >= OPEN_MAX) fail("tooManyOpen");
    const isNew = creates && (isExclusive || this.system.find(path) === undefined);
    const node = isNew ? this.system.create(path, "file") : this.system.get(path);
    if (node.kind === "folder" ? writes : wantsFolder) fail(wantsFolder ? "notFolder" : "isFolder");
    if (truncates) this.system.resize(node, 0);
    this.files.set(++this.last, { node, path, position: 0, appends, writes });
    return this.last;
  }

  /** Closes a file. The standard streams and the root always stay open. */
  close(descriptor: number): void {
    if (descriptor > ROOT && !this.files.delete(descriptor)) fail("badDescriptor");
  }

  /** Reads at `position`, or by default at the file's current position. */
  read(descriptor: number, length: number, position?: number): Buffer {
    const file = this.get(descriptor);
    if (file.node.kind === "folder") fail("isFolder");
    const bytes = this.system.read(file.node, position ?? file.position, length);
    if (position === undefined) file.position += bytes.length;
    return bytes;
  }

  write(descriptor: number, bytes: Buffer, position?: number): void {
    const file = this.get(descriptor);
    if (!file.writes) fail("badDescriptor");
    const from = position ?? (file.appends ? file.node.size : file.position);
    this.system.write(file.node, from, bytes);
    if (position === undefined) file.position = from + bytes.length;
  }

  /** Sets and returns the position. `whence` is 0 for the start, 1 for the current position, and 2 for the end. */
  seek(descriptor: number, offset: number, whence: number): number {
    const file = this.get(descriptor);
    const position = [0, file.position, file.node.size][whence] + offset;
    if (position < 0 || !Number.isSafeInteger(position)) return fail("invalid");
    file.position = position;
    return position;
  }
}
