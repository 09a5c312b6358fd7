/**
 * Reads a tarball's unpacked bytes from start to end, and holds only a piece of them in memory. It uses minizlib,
 * because Node's zlib has no synchronous stream, and fflate doesn't verify gzip's checksum.
 */
import { Gunzip } from "minizlib";
import { readInPieces, Refusal, type Bytes } from "./tree";

/** The maximum size of an unpacked tarball, which limits the time to read it. */
const GIB_MAX = 1;

export function makeLimitError(limit: string): Refusal {
  return new Refusal(`The tarball exceeds the limit of ${limit}: submit only your own files.`);
}

export function makeDamageError(): Refusal {
  return new Refusal("The tarball can't be read: it is damaged or incomplete.", "Create a new one.");
}

export function isGzip(start: Uint8Array): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

function* gunzip(packed: Iterable<Uint8Array>): Generator<Uint8Array> {
  const ready: Uint8Array[] = [];
  const stream = new Gunzip({});
  stream.on("data", (piece) => ready.push(piece));
  stream.on("error", () => undefined);
  for (const piece of packed) {
    stream.write(Buffer.from(piece));
    if (stream.sawError) throw makeDamageError();
    yield* ready.splice(0);
  }
  stream.end();
  if (stream.sawError) throw makeDamageError();
  yield* ready;
}

export class TarStream {
  /** The number of bytes that have been read or skipped. */
  position = 0;
  private piece: Uint8Array = new Uint8Array();
  private readonly pieces: Iterator<Uint8Array>;

  constructor(file: Bytes) {
    this.pieces = isGzip(file.read(0, 2)) ? gunzip(readInPieces(file)) : readInPieces(file);
  }

  isAtEnd(): boolean {
    while (this.piece.length === 0) {
      const next = this.pieces.next();
      if (next.done) return true;
      this.piece = next.value;
    }
    return false;
  }

  /** @throws Refusal if the tarball ends earlier */
  read(length: number): Buffer {
    const bytes = Buffer.alloc(length);
    if (this.skip(length, (piece, at) => bytes.set(piece, at)) < length) throw makeDamageError();
    return bytes;
  }

  /** Returns the number of skipped bytes, which is smaller than `length` at the end of the tarball. */
  skip(length: number, onPiece?: (piece: Uint8Array, at: number) => void): number {
    let done = 0;
    while (done < length && !this.isAtEnd()) {
      const part = this.piece.subarray(0, length - done);
      onPiece?.(part, done);
      done += part.length;
      this.position += part.length;
      this.piece = this.piece.subarray(part.length);
      if (this.position > GIB_MAX * 2 ** 30) throw makeLimitError(`${GIB_MAX} GiB unpacked`);
    }
    return done;
  }
}
