/**
 * Reads the files of a tarball, with or without gzip. A tarball has no index, so it is read whole. Files that may be
 * sources stay in memory. To get a larger one, it is read again.
 *
 * It uses the package `tar`, because nanotar ignores checksums and ustar's path prefix, and cuts a pax path at its
 * first space.
 */
import { Header, Pax } from "tar/core/raw";
import { decodeText } from "../base/text/decode";
import { ArchiveTree, splitPath } from "./archive-tree";
import { FILE_BYTES_MAX } from "./source-text";
import { makeLimitError, makeDamageError, TarStream } from "./tar-stream";
import type { Bytes, TreeItem } from "./tree";
import { LIST_BYTES_MAX } from "./zip-directory";

const MIB = 1_048_576;
/** The maximum total size of the files that stay in memory. */
const RETAINED_BYTES_MAX = 128 * MIB;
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

/** The contents of an entry. */
interface Body {
  /** The position in the unpacked tarball. */
  offset: number;
  bytes: number;
  /** Undefined for a file that is too large to be a source. */
  contents: Buffer | undefined;
}

type TarEntry = TreeItem & Body;

export class TarTree extends ArchiveTree<TarEntry> {
  /** @throws Refusal if the file isn't a tarball, is damaged, or exceeds a limit */
  constructor(private readonly file: Bytes) {
    super("tarball", readEntries(new TarStream(file)));
  }

  close(): void {
    this.file.close();
  }

  protected contentsOf({ offset, bytes, contents }: TarEntry): Uint8Array {
    if (contents !== undefined) return contents;
    const tar = new TarStream(this.file);
    tar.skip(offset);
    return tar.read(bytes);
  }
}

/** Calls one of the library's parsers, which throw plain errors. */
function parseOrRefuse<Parsed>(parse: () => Parsed): Parsed {
  try {
    return parse();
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
  body: Body;
}

/** Returns a name from a header. The library reads every name as UTF-8, so other names are decoded again. */
function nameAt(header: Buffer, at: number, asUtf8: string): string {
  const field = header.subarray(at, at + NAME_BYTES);
  return asUtf8.includes("\ufffd") && asUtf8 === field.toString().split("\0")[0] ? decodeField(field) : asUtf8;
}

/** Reads or skips an entry's contents, and their padding. */
function readBody(tar: TarStream, size: number): Body {
  const offset = tar.position;
  const contents = size <= FILE_BYTES_MAX ? tar.read(size) : undefined;
  tar.skip(offset + BLOCK_BYTES * Math.ceil(size / BLOCK_BYTES) - tar.position);
  if (tar.position < offset + size) throw makeDamageError();
  return { offset, bytes: size, contents };
}

/** Yields each header with its body. */
function* readRecords(tar: TarStream): Generator<TarRecord> {
  for (let count = 0, retainedBytes = 0; count === 0 || !tar.isAtEnd(); count++) {
    const header = tar.read(BLOCK_BYTES);
    const { nullBlock, cksumValid, type, path = "", linkpath = "", size = 0 } = parseOrRefuse(() => new Header(header));
    if (nullBlock) break;
    if (count === HEADERS_MAX) throw makeLimitError(`${HEADERS_MAX} entries`);
    if (!cksumValid || !(size >= 0)) throw makeDamageError();
    const body = readBody(tar, size);
    retainedBytes += body.contents?.length ?? 0;
    if (retainedBytes > RETAINED_BYTES_MAX) throw makeLimitError(`${RETAINED_BYTES_MAX / MIB} MiB of small files`);
    yield { type, path: nameAt(header, 0, path), linkpath: nameAt(header, LINK_NAME_AT, linkpath), body };
  }
  // gzip's checksum comes last.
  tar.skip(Infinity);
}

/** Returns a name in a pax record. One that isn't UTF-8 is decoded again, apart from the record's binary attributes. */
function paxNameIn(body: Buffer, key: keyof Names): string | undefined {
  const asUtf8 = parseOrRefuse(() => Pax.parseBytes(body))[key];
  if (!asUtf8?.includes("\ufffd")) return asUtf8;
  const bytes = new RegExp(`^\\d+ ${key}=(.*)$`, "m").exec(body.toString("latin1"))?.[1];
  return bytes === undefined ? asUtf8 : decodeField(Buffer.from(bytes, "latin1"));
}

/** Returns the long or accented names that a record gives to the next entry, or undefined if it is an entry itself. */
function longNamesIn({ type, body: { contents: body = Buffer.alloc(0) } }: TarRecord): Partial<Names> | undefined {
  if (type === "NextFileHasLongPath") return { path: decodeField(body) };
  if (type === "NextFileHasLongLinkpath") return { linkpath: decodeField(body) };
  if (type !== "ExtendedHeader") return type === "GlobalExtendedHeader" ? {} : undefined;
  const path = paxNameIn(body, "path");
  const linkpath = paxNameIn(body, "linkpath");
  return { ...(path && { path }), ...(linkpath && { linkpath }) };
}

/** Yields the records of the files and folders, with their full names. */
function* readNamedRecords(tar: TarStream): Generator<TarRecord> {
  let long: Partial<Names> = {};
  let listBytes = 0;
  for (const record of readRecords(tar)) {
    const names = longNamesIn(record);
    if (names === undefined) yield { ...record, ...long };
    else listBytes += record.body.bytes;
    if (listBytes > LIST_BYTES_MAX) throw makeLimitError(`${LIST_BYTES_MAX / MIB} MiB of names`);
    long = names === undefined ? {} : { ...long, ...names };
  }
}

/**
 * Returns the files and folders as tar would unpack them. A later entry replaces an earlier one with the same path, and
 * a hard link has the contents of the earlier file that it names. A hard link to anything else stays a link.
 */
function readEntries(tar: TarStream): Iterable<TarEntry> {
  const entries = new Map<string, TarEntry>();
  const keyOf = (name: string): string => (name.startsWith("/") ? name : splitPath(name).join("/"));
  for (const { type, path: name, linkpath, body } of readNamedRecords(tar)) {
    const target = type === "Link" ? entries.get(keyOf(linkpath)) : undefined;
    entries.set(
      keyOf(name),
      target?.kind === "file" ? { ...target, name } : { name, kind: KINDS[type] ?? "other", ...body },
    );
  }
  return entries.values();
}
