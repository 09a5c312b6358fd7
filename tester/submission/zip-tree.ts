/** Reads the files of a zip. */
import { crc32 } from "node:zlib";
import { Inflate } from "fflate";
import { ArchiveTree } from "./archive-tree";
import { readInPieces, Unreadable, type Bytes } from "./tree";
import { ZipDirectory, type ZipEntry } from "./zip-directory";

const STORED = 0;
const DEFLATED = 8;
/** The maximum overhead of compressing incompressible data, which grows by five bytes per block, beyond 1%. */
const PACKING_MAX = 1_024;

/**
 * A tree backed by a zip. Unpacks only the requested files, in memory, and never beyond the requested size. Nothing is
 * written to disk, so an entry's name is never used as a path on this machine.
 */
export class ZipTree extends ArchiveTree<ZipEntry> {
  private readonly directory: ZipDirectory;

  /** @throws Refusal if the file isn't a zip, or is damaged */
  constructor(private readonly zip: Bytes) {
    const directory = new ZipDirectory(zip);
    super(
      "zip",
      directory.entries,
      (one, other) => one.kind === other.kind && one.bytes === other.bytes && one.record.crc32 === other.record.crc32,
    );
    this.directory = directory;
  }

  protected contentsOf(entry: ZipEntry): Uint8Array {
    const bytes = new Uint8Array(entry.bytes);
    this.unpack(entry, (piece, at) => bytes.set(piece, at));
    return bytes;
  }

  /**
   * Passes a file's contents to `onPiece` in pieces, so that a large file needs little memory.
   *
   * @throws Unreadable, possibly after the last piece
   */
  unpack(entry: ZipEntry, onPiece: (piece: Uint8Array, at: number) => void): void {
    const { record } = entry;
    const method = record.compressionMethod;
    if (record.isEncrypted()) throw new Unreadable("it is encrypted: create the zip without a password");
    if (method !== STORED && method !== DEFLATED)
      throw new Unreadable(`it uses an unsupported compression method (${method}): create a standard zip`);
    const packed = this.packedPiecesOf(entry);
    let crc = 0;
    let at = 0;
    for (const piece of method === STORED ? packed : inflate(packed)) {
      if (at + piece.length > entry.bytes) throw makeDamageError();
      onPiece(piece, at);
      // For an empty piece, zlib may start again.
      if (piece.length > 0) crc = crc32(piece, crc);
      at += piece.length;
    }
    if (at !== entry.bytes || crc !== record.crc32) throw makeDamageError();
  }

  close(): void {
    this.zip.close();
  }

  private packedPiecesOf(entry: ZipEntry): Iterable<Uint8Array> {
    const packedBytes = entry.record.compressedSize;
    const start = this.directory.startOf(entry);
    if (start === undefined || packedBytes > entry.bytes * 1.01 + PACKING_MAX) throw makeDamageError();
    return readInPieces(this.zip, start, start + packedBytes);
  }
}

function makeDamageError(): Unreadable {
  return new Unreadable("it is damaged: create a new zip");
}

function* inflate(packed: Iterable<Uint8Array>): Generator<Uint8Array> {
  const ready: Uint8Array[] = [];
  const stream = new Inflate((piece) => ready.push(piece));
  for (const piece of packed) {
    try {
      stream.push(piece);
    } catch {
      throw makeDamageError();
    }
    yield* ready.splice(0);
  }
}
