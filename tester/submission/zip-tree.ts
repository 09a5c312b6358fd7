/** Reads the files of a zip. Uses no Node APIs, so that the playground can read a zip in the same way as the grader. */
import { Inflate } from "fflate";
import { ArchiveIndex } from "./archive-index";
import { Crc32 } from "./crc32";
import { readInPieces, makeTooLargeError, Unreadable, type Bytes, type TreeItem, type Path, type Tree } from "./tree";
import { readZipDirectory, viewOf, type ZipEntry } from "./zip-directory";

const HEADER_SIGNATURE = 0x04034b50;
const HEADER_BYTES = 30;
const STORED = 0;
const DEFLATED = 8;
/** The maximum overhead of compressing incompressible data, which grows by five bytes per block, beyond 1%. */
const PACKING_MAX = 1_024;

/** The bits of a Unix mode that give the file type. */
const KIND_MASK = 0o170000;
const KINDS: Readonly<Record<number, TreeItem["kind"]>> = {
  0: "file",
  0o100000: "file",
  0o040000: "folder",
  0o120000: "link",
};

/**
 * A tree backed by a zip. Unpacks only the requested files, in memory, and never beyond the requested size. Nothing is
 * written to disk, so an entry's name is never used as a path on this machine.
 */
export class ZipTree implements Tree {
  readonly strays: readonly string[];
  /** The code page that was guessed, if some names aren't UTF-8. */
  readonly codePage: string | undefined;
  readonly index: ArchiveIndex<ZipEntry & TreeItem>;

  /** @throws Refusal if the file isn't a zip, or is damaged */
  constructor(private readonly zip: Bytes) {
    try {
      const { entries, codePage } = readZipDirectory(zip);
      this.codePage = codePage;
      this.index = new ArchiveIndex(
        "zip",
        entries.map((entry) => ({ ...entry, kind: kindOf(entry) })),
        (one, other) => one.kind === other.kind && one.bytes === other.bytes && one.crc === other.crc,
      );
      this.strays = this.index.strays;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  list(folder: Path, max: number): TreeItem[] {
    return this.index.list(folder, max);
  }

  read(file: Path, maxBytes: number): Uint8Array {
    const entry = this.index.at(file);
    if (entry?.kind !== "file") throw new Unreadable("not a file");
    if (entry.bytes > maxBytes) throw makeTooLargeError(maxBytes);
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
    if (entry.isEncrypted) throw new Unreadable("it is encrypted: create the zip without a password");
    if (entry.method !== STORED && entry.method !== DEFLATED)
      throw new Unreadable(`it uses an unsupported compression method (${entry.method}): create a standard zip`);
    const packed = this.packedPiecesOf(entry);
    const crc = new Crc32();
    let at = 0;
    for (const piece of entry.method === STORED ? packed : inflate(packed)) {
      if (at + piece.length > entry.bytes) throw makeDamageError();
      onPiece(piece, at);
      crc.add(piece);
      at += piece.length;
    }
    if (at !== entry.bytes || crc.finish() !== entry.crc) throw makeDamageError();
  }

  close(): void {
    this.zip.close();
  }

  private packedPiecesOf(entry: ZipEntry): Iterable<Uint8Array> {
    if (entry.packedBytes > entry.bytes * 1.01 + PACKING_MAX || entry.offset > this.zip.size) throw makeDamageError();
    const header = viewOf(this.zip.read(entry.offset, HEADER_BYTES));
    if (header.byteLength < HEADER_BYTES || header.getUint32(0, true) !== HEADER_SIGNATURE) throw makeDamageError();
    const begin = entry.offset + HEADER_BYTES + header.getUint16(26, true) + header.getUint16(28, true);
    return readInPieces(this.zip, begin, Math.min(begin + entry.packedBytes, this.zip.size));
  }
}

function kindOf({ mode }: ZipEntry): TreeItem["kind"] {
  return KINDS[mode & KIND_MASK] ?? "other";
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
