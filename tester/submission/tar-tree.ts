/**
 * Reads the files of a tarball, with or without gzip. A tarball has no index, so it is unpacked whole, in memory.
 *
 * It uses the package `tar`, because nanotar ignores checksums and ustar's path prefix, and cuts a pax path at its
 * first space.
 */
import { gunzipSync } from "node:zlib";
import { Header } from "tar/header";
import { Pax } from "tar/pax";
import { decodeText } from "../base/text/decode";
import { ArchiveIndex, namesIn } from "./archive-index";
import { Refusal, tooLarge, Unreadable, type Bytes, type TreeItem, type Path, type Tree } from "./tree";
import { LIST_BYTES_MAX } from "./zip-directory";

const MIB = 1_048_576;
/** The maximum size of a tarball, packed or unpacked. */
export const TAR_BYTES_MAX = 128 * MIB;
/** A handout with its node_modules has about 30,000 entries. */
const HEADERS_MAX = 100_000;
const BLOCK_BYTES = 512;
const NAME_BYTES = 100;
/** The offset of a link's target in a header. */
const LINK_NAME_AT = 157;

const KINDS: Readonly<Partial<Record<Header["type"], TreeItem["kind"]>>> = {
  File: "file",
  OldFile: "file",
  ContiguousFile: "file",
  Directory: "folder",
  Link: "link",
  SymbolicLink: "link",
};

interface TarEntry extends TreeItem {
  body: Buffer;
}

export class TarTree implements Tree {
  readonly strays: readonly string[];
  private readonly index: ArchiveIndex<TarEntry>;

  /** @throws Refusal if the file isn't a tarball, is damaged, or exceeds a limit */
  constructor(file: Bytes) {
    try {
      this.index = new ArchiveIndex("tarball", entriesOf(unpackTarball(file)));
      this.strays = this.index.strays;
    } finally {
      file.close();
    }
  }

  list(folder: Path, max: number): TreeItem[] {
    return this.index.list(folder, max);
  }

  read(file: Path, maxBytes: number): Uint8Array {
    const entry = this.index.at(file);
    if (entry?.kind !== "file") throw new Unreadable("not a file");
    if (entry.body.length > maxBytes) throw tooLarge(maxBytes);
    return entry.body;
  }

  close(): void {
    // The constructor has closed the file.
  }
}

function exceeds(limit: string): Refusal {
  return new Refusal(`The tarball exceeds the limit of ${limit}: submit only your own files.`);
}

function makeDamageError(): Refusal {
  return new Refusal("The tarball can't be read: it is damaged or incomplete.", "Create a new one.");
}

export function isGzip(start: Uint8Array): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

function unpackTarball(file: Bytes): Buffer {
  const limit = `${TAR_BYTES_MAX / MIB} MiB unpacked`;
  if (file.size > TAR_BYTES_MAX) throw exceeds(limit);
  const bytes = file.read(0, file.size);
  if (!isGzip(bytes)) return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  try {
    return gunzipSync(bytes, { maxOutputLength: TAR_BYTES_MAX });
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE" ? exceeds(limit) : makeDamageError();
  }
}

function headerAt(tar: Buffer, at: number): Header {
  try {
    return new Header(tar, at);
  } catch {
    throw makeDamageError();
  }
}

function decodeField(field: Buffer): string {
  return decodeText(field.includes(0) ? field.subarray(0, field.indexOf(0)) : field).text;
}

interface Names {
  path: string;
  /** The target of a link. */
  linkpath: string;
}

interface TarRecord extends Names {
  type: Header["type"];
  body: Buffer;
}

/** Returns a name from a header. The library reads every name as UTF-8, so other names are decoded again. */
function nameAt(tar: Buffer, at: number, asUtf8: string): string {
  const field = tar.subarray(at, at + NAME_BYTES);
  return asUtf8.includes("\ufffd") && asUtf8 === field.toString().split("\0")[0] ? decodeField(field) : asUtf8;
}

/** Yields each header with its body. */
function* recordsOf(tar: Buffer): Generator<TarRecord> {
  for (let at = 0, count = 0; at === 0 || at < tar.length; count++) {
    const { nullBlock, cksumValid, type, path = "", linkpath = "", size = 0 } = headerAt(tar, at);
    if (nullBlock) return;
    if (count === HEADERS_MAX) throw exceeds(`${HEADERS_MAX} entries`);
    const body = tar.subarray(at + BLOCK_BYTES, at + BLOCK_BYTES + size);
    if (!cksumValid || body.length !== size) throw makeDamageError();
    yield { type, path: nameAt(tar, at, path), linkpath: nameAt(tar, at + LINK_NAME_AT, linkpath), body };
    at += BLOCK_BYTES * (1 + Math.ceil(size / BLOCK_BYTES));
  }
}

/** Returns a name in a pax record. The library skips a name that isn't UTF-8. */
function paxNameIn(body: Buffer, key: keyof Names): string | undefined {
  return Pax.parse(body.toString())[key] ?? new RegExp(`^\\d+ ${key}=(.*)$`, "m").exec(decodeField(body))?.[1];
}

/** Returns the long or accented names that a record gives to the next entry, or undefined if it is an entry itself. */
function longNamesIn({ type, body }: TarRecord): Partial<Names> | undefined {
  if (type === "NextFileHasLongPath") return { path: decodeField(body) };
  if (type === "NextFileHasLongLinkpath") return { linkpath: decodeField(body) };
  if (type !== "ExtendedHeader") return type === "GlobalExtendedHeader" ? {} : undefined;
  const path = paxNameIn(body, "path");
  const linkpath = paxNameIn(body, "linkpath");
  return { ...(path && { path }), ...(linkpath && { linkpath }) };
}

/** Yields the records of the files and folders, with their full names. */
function* namedRecordsOf(tar: Buffer): Generator<TarRecord> {
  let long: Partial<Names> = {};
  let listBytes = 0;
  for (const record of recordsOf(tar)) {
    const names = longNamesIn(record);
    if (names === undefined) yield { ...record, ...long };
    else listBytes += record.body.length;
    if (listBytes > LIST_BYTES_MAX) throw exceeds(`${LIST_BYTES_MAX / MIB} MiB of names`);
    long = names === undefined ? {} : { ...long, ...names };
  }
}

/**
 * Returns the files and folders as tar would unpack them. A later entry replaces an earlier one with the same path, and
 * a hard link has the contents of the earlier file that it names. A hard link to anything else stays a link.
 */
function entriesOf(tar: Buffer): Iterable<TarEntry> {
  const entries = new Map<string, TarEntry>();
  const keyOf = (name: string): string => (name.startsWith("/") ? name : namesIn(name).join("/"));
  for (const { type, path: name, linkpath, body } of namedRecordsOf(tar)) {
    const target = type === "Link" ? entries.get(keyOf(linkpath)) : undefined;
    entries.set(
      keyOf(name),
      target?.kind === "file" ? { ...target, name } : { name, kind: KINDS[type] ?? "other", body },
    );
  }
  return entries.values();
}
