/** Reads standard input, up to a limit of size. */
import { readSync } from "node:fs";
import { FileError, tooLarge } from "../../base/platform/text-file";

const PIECE_BYTES = 1024 * 1024;
/** How long to wait for somebody who writes to standard input. */
const PATIENCE_MS = 10;

/** @throws FileError if it can't be read or has more than `limitBytes` */
export function readStandardInput(limitBytes: number): Buffer {
  const piece = Buffer.alloc(PIECE_BYTES);
  const pieces: Buffer[] = [];
  for (let total = 0; total <= limitBytes;) {
    const length = readSome(piece);
    if (length === 0) return Buffer.concat(pieces);
    pieces.push(Buffer.from(piece.subarray(0, length)));
    total += length;
  }
  throw tooLarge("standard input", limitBytes);
}

/** @returns 0 at the end */
function readSome(buffer: Buffer): number {
  for (;;) {
    try {
      return readSync(0, buffer);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      // So Windows says that a pipe has ended.
      if (code === "EOF") return 0;
      // EAGAIN comes from a terminal or a pipe that doesn't wait by itself.
      if (code !== "EAGAIN") throw new FileError(`standard input can't be read: ${message}.`);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PATIENCE_MS);
    }
  }
}
