/** Reads a file supplied by the user, up to a size limit. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { type Decoded, decodeText } from "../text/decode";
import { UsageError } from "../usage-error";
import { systemCode } from "../machine-error";

/** An error for a file that can't be used. The message is one sentence that names the file. */
export class FileError extends UsageError {
  override readonly name = "FileError";
}

const PIECE_BYTES = 1 << 20;
/** The delay before retrying a read from an empty pipe. */
const RETRY_DELAY_MS = 10;

export const STANDARD_INPUT = 0;

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  ENOTDIR: "there is no such file",
  EISDIR: "it is a folder",
  EACCES: "you don't have permission to read it",
  EPERM: "you don't have permission to read it",
  EBUSY: "another program has it open",
};

function formatSize(bytes: number): string {
  return bytes >= 2 ** 20 ? `${Math.round(bytes / 2 ** 20)} MB` : `${Math.ceil(bytes / 2 ** 10)} KB`;
}

/** Reads into the buffer. Returns the number of bytes, which is 0 at the end of the input. */
function readSome(descriptor: number, buffer: Buffer): number {
  for (;;) {
    try {
      return readSync(descriptor, buffer);
    } catch (error) {
      // Windows reports the end of a pipe as an error.
      if (systemCode(error) === "EOF") return 0;
      // EAGAIN comes from a nonblocking terminal or pipe.
      if (systemCode(error) !== "EAGAIN") throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_DELAY_MS);
    }
  }
}

/**
 * Returns undefined if the input exceeds the limit. A pipe has no size, so this also counts the bytes as it reads them.
 */
function readUpTo(descriptor: number, limitBytes: number): Buffer | undefined {
  if (fstatSync(descriptor).size > limitBytes && fstatSync(descriptor).isFile()) return undefined;
  const piece = Buffer.allocUnsafe(PIECE_BYTES);
  const pieces: Buffer[] = [];
  for (let total = 0; total <= limitBytes;) {
    const length = readSome(descriptor, piece);
    if (length === 0) return Buffer.concat(pieces);
    pieces.push(Buffer.from(piece.subarray(0, length)));
    total += length;
  }
  return undefined;
}

/** @throws FileError if the file can't be read or has more than `limitBytes` */
export function readFileUpTo(file: string | typeof STANDARD_INPUT, limitBytes: number): Buffer {
  const path = file === STANDARD_INPUT ? "standard input" : file;
  let descriptor: number | undefined;
  let bytes: Buffer | undefined;
  try {
    descriptor = file === STANDARD_INPUT ? file : openSync(file, "r");
    bytes = readUpTo(descriptor, limitBytes);
  } catch (error) {
    const { code = "", message } = error as NodeJS.ErrnoException;
    throw new FileError(`${path} can't be read: ${REASONS[code] ?? message}.`);
  } finally {
    if (descriptor !== undefined && file !== STANDARD_INPUT) closeSync(descriptor);
  }
  if (bytes === undefined) throw new FileError(`${path} is too large: the limit is ${formatSize(limitBytes)}.`);
  return bytes;
}

/** Decodes the bytes of the file at `path`. @throws FileError if the file is binary */
export function decodeTextFile(bytes: Uint8Array, path: string): Decoded {
  const decoded = decodeText(bytes);
  // Text never contains NUL, and nearly every binary file does.
  if (decoded.text.includes("\0")) throw new FileError(`${path} isn't a text file: save it as UTF-8 text.`);
  return decoded;
}

/** Reads a text file in any encoding that {@link decodeText} supports. Line endings are unchanged. @throws FileError */
export function readTextFile(path: string, limitBytes: number): Decoded {
  return decodeTextFile(readFileUpTo(path, limitBytes), path);
}
