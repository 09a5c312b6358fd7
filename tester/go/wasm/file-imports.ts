/**
 * Implements WASI's file functions (https://github.com/WebAssembly/WASI, preview 1) for a Go server's WebAssembly
 * module, on its in-memory file system. Each returns 0 or an error number.
 */
import { posix } from "node:path";
import { ROOT, type Descriptors } from "./descriptors";
import { fail, SystemCallError, type FileNode } from "./file-system";

/** The WebAssembly instance that calls these functions. */
export interface FileUser {
  readonly bytes: Buffer;
  readonly world: {
    readonly files: Descriptors;
    /**
     * Writes to the console. Descriptor 2 is reserved for Go's runtime, and all of the submission's output goes to 1.
     */
    write(descriptor: number, bytes: Buffer): void;
    /** Called with the bytes that the submission writes to a file. */
    writeLog(bytes: Buffer): void;
  };
}

const FILE_TYPES: Record<FileNode["kind"], number> = { null: 2, console: 2, folder: 3, file: 4 };
const CREATE = 1;
const FOLDER = 2;
const EXCLUSIVE = 4;
const TRUNCATE = 8;
const APPEND = 1;
const MAY_WRITE = 64n;
const STAT_BYTES = 64;
const ENTRY_BYTES = 24;

type SystemCalls = Record<string, (...args: never[]) => unknown>;

/** Returns the memory regions of an iovec list, which consists of pointers and lengths. */
function piecesAt({ bytes }: FileUser, listAt: number, count: number): Buffer[] {
  return Array.from({ length: count }, (_, i) => {
    const at = bytes.readUInt32LE(listAt + 8 * i);
    return bytes.subarray(at, at + bytes.readUInt32LE(listAt + 8 * i + 4));
  });
}

function sizeOf(size: bigint): number {
  return size >= 0n && size <= Number.MAX_SAFE_INTEGER ? Number(size) : fail("invalid");
}

function writeStat({ bytes }: FileUser, { kind, number, size }: FileNode, at: number): void {
  bytes.fill(0, at, at + STAT_BYTES).writeUInt32LE(number, at + 8);
  bytes[at + 16] = FILE_TYPES[kind];
  bytes[at + 24] = 1;
  bytes.writeBigUInt64LE(BigInt(size), at + 32);
}

function readWriteCalls(user: FileUser): SystemCalls {
  const read = (descriptor: number, listAt: number, count: number, position: number | undefined, readAt: number) => {
    const [piece] = piecesAt(user, listAt, count);
    user.bytes.writeUInt32LE(user.world.files.read(descriptor, piece.length, position).copy(piece), readAt);
  };
  const write = (descriptor: number, listAt: number, count: number, position: number | undefined, doneAt: number) => {
    const { world } = user;
    const bytes = Buffer.concat(piecesAt(user, listAt, count));
    const kind = descriptor === 1 || descriptor === 2 ? "console" : world.files.get(descriptor).node.kind;
    if (kind === "console") world.write(descriptor === 2 ? 2 : 1, bytes);
    else world.files.write(descriptor, bytes, position);
    if (kind === "file") world.writeLog(bytes);
    user.bytes.writeUInt32LE(bytes.length, doneAt);
  };
  return {
    fd_read: (fd: number, list: number, count: number, at: number) => read(fd, list, count, undefined, at),
    fd_write: (fd: number, list: number, count: number, at: number) => write(fd, list, count, undefined, at),
    fd_pread: (fd: number, list: number, count: number, from: bigint, at: number) =>
      read(fd, list, count, sizeOf(from), at),
    fd_pwrite: (fd: number, list: number, count: number, from: bigint, at: number) =>
      write(fd, list, count, sizeOf(from), at),
  };
}

/** Encodes a folder's entries, starting at index `first`. Each entry contains the index of the next one. */
function encodeEntries({ system }: Descriptors, folder: string, first: number): Buffer {
  const entries = system.list(folder).map((path, i) => {
    const name = Buffer.from(posix.basename(path));
    const { kind, number } = system.get(path);
    const head = Buffer.alloc(ENTRY_BYTES);
    head.writeUInt32LE(i + 1, 0);
    head.writeUInt32LE(number, 8);
    head.writeUInt32LE(name.length, 16);
    head[20] = FILE_TYPES[kind];
    return Buffer.concat([head, name]);
  });
  return Buffer.concat(entries.slice(first));
}

function descriptorCalls(user: FileUser): SystemCalls {
  const files = (): Descriptors => user.world.files;
  return {
    fd_prestat_get: (fd: number, at: number) =>
      fd === ROOT ? user.bytes.fill(0, at, at + 4).writeUInt32LE(1, at + 4) : fail("badDescriptor"),
    fd_prestat_dir_name: (_fd: number, at: number) => user.bytes.write("/", at),
    fd_close: (fd: number) => files().close(fd),
    fd_sync: (fd: number) => files().get(fd),
    fd_seek: (fd: number, offset: bigint, whence: number, at: number) =>
      user.bytes.writeBigUInt64LE(BigInt(files().seek(fd, Number(offset), whence)), at),
    fd_filestat_get: (fd: number, at: number) => writeStat(user, files().get(fd).node, at),
    fd_filestat_set_size: (fd: number, size: bigint) => files().system.resize(files().get(fd).node, sizeOf(size)),
    fd_readdir(fd: number, at: number, length: number, first: bigint, readAt: number) {
      const { node, path } = files().get(fd);
      if (node.kind !== "folder") fail("notFolder");
      const entries = encodeEntries(files(), path, Number(first));
      user.bytes.writeUInt32LE(entries.copy(user.bytes.subarray(at, at + length)), readAt);
    },
  };
}

function pathCalls(user: FileUser): SystemCalls {
  const system = () => user.world.files.system;
  const pathOf = (fd: number, at: number, length: number): string =>
    posix.resolve(user.world.files.get(fd).path, user.bytes.toString("utf8", at, at + length));
  return {
    path_open(...call: [number, number, number, number, number, bigint, bigint, number, number]) {
      const [fd, , at, length, flags, rights, , modes, openedAt] = call;
      const opened = user.world.files.open(pathOf(fd, at, length), {
        creates: (flags & CREATE) !== 0,
        isExclusive: (flags & EXCLUSIVE) !== 0,
        truncates: (flags & TRUNCATE) !== 0,
        wantsFolder: (flags & FOLDER) !== 0,
        appends: (modes & APPEND) !== 0,
        writes: (rights & MAY_WRITE) !== 0n,
      });
      user.bytes.writeUInt32LE(opened, openedAt);
    },
    path_filestat_get: (fd: number, _flags: number, at: number, length: number, statAt: number) =>
      writeStat(user, system().get(pathOf(fd, at, length)), statAt),
    path_filestat_set_times: (fd: number, _flags: number, at: number, length: number) =>
      system().get(pathOf(fd, at, length)),
    path_create_directory: (fd: number, at: number, length: number) =>
      system().create(pathOf(fd, at, length), "folder"),
    path_remove_directory: (fd: number, at: number, length: number) => system().remove(pathOf(fd, at, length), true),
    path_unlink_file: (fd: number, at: number, length: number) => system().remove(pathOf(fd, at, length), false),
    path_rename: (fd: number, at: number, length: number, toFd: number, toAt: number, toLength: number) =>
      system().rename(pathOf(fd, at, length), pathOf(toFd, toAt, toLength)),
    // The file system has no symbolic links.
    path_readlink: () => fail("invalid"),
  };
}

function withErrorCode(call: SystemCalls[string]): (...args: never[]) => number {
  return (...args) => {
    try {
      call(...args);
      return 0;
    } catch (error) {
      if (error instanceof SystemCallError) return error.code;
      throw error;
    }
  };
}

export function fileImports(user: FileUser): Record<string, (...args: never[]) => number> {
  const calls = Object.entries({ ...readWriteCalls(user), ...descriptorCalls(user), ...pathCalls(user) });
  return Object.fromEntries(calls.map(([name, call]) => [name, withErrorCode(call)]));
}
