/**
 * Parses a zip's central directory (PKWARE's APPNOTE, 4.3.12 to 4.3.16, and 4.5.3) without unpacking anything. Only
 * this directory determines the zip's contents, so two readers can't see different files in the same zip.
 *
 * We don't use a library. fflate reports neither links nor encryption, and verifies no checksum. yauzl needs Node, and
 * it and zip.js are asynchronous, while the rules that read a submission aren't.
 */
import { chooseDecoder, fromUtf8, rawName } from "./code-pages";
import { Crc32 } from "./crc32";
import { Refusal, type Bytes } from "./tree";

/** One entry of the central directory. All of its fields are untrusted. */
export interface ZipEntry {
  /** A slash-separated path. A folder's path ends in a slash. */
  name: string;
  /** The Unix file mode, which identifies links and devices, or 0 if the zip has none. */
  mode: number;
  isEncrypted: boolean;
  /** The compression method: 0 for stored, 8 for deflated. */
  method: number;
  crc: number;
  packedBytes: number;
  bytes: number;
  /** The offset of the entry's local header, in bytes from the start of the zip. */
  offset: number;
}

/** An entry whose `name` isn't decoded yet. */
interface RawEntry extends ZipEntry {
  /** The name, if the zip says that it is UTF-8. */
  unicodeName: string | undefined;
}

interface ZipDirectory {
  entries: ZipEntry[];
  /** The code page that was guessed, if some names aren't UTF-8. */
  codePage: string | undefined;
}

const END_SIGNATURE = 0x06054b50;
const END_BYTES = 22;
/** The maximum length of the comment that may follow the end record. */
const COMMENT_MAX = 0xffff;
/** In zip64, a wide end record and a locator that points to it precede the ordinary end record. */
const WIDE_END_SIGNATURE = 0x06064b50;
const WIDE_END_BYTES = 56;
const LOCATOR_SIGNATURE = 0x07064b50;
const LOCATOR_BYTES = 20;
const ENTRY_SIGNATURE = 0x02014b50;
const ENTRY_BYTES = 46;

/** The maximum size of the central directory. A zipped handout with its node_modules needs about 3 MB. */
export const LIST_BYTES_MAX = 16 * 1_048_576;

/** The placeholder in a 32-bit field whose real value is in the zip64 extra field. */
const IN_ZIP64 = 0xffffffff;
const ZIP64_FIELD = 0x0001;
/** Holds a version byte, the checksum of the ordinary name, and the name in UTF-8 (APPNOTE, 4.6.9). */
const UNICODE_PATH_FIELD = 0x7075;

/** The ids of the host systems that store Unix file modes: Unix and macOS. */
const UNIX_HOSTS = [3, 19];

const ENCRYPTED = 0x0001;
const ENCRYPTED_LIST = 0x2000;
const NAME_IN_UTF8 = 0x0800;

function makeZipError(what: string): Refusal {
  return new Refusal(`The zip file can't be read: ${what}.`, "Create a new zip.");
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function readUint64(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}

/** The central directory's size and offset according to an end record, and the offset of that record. */
interface EndRecord {
  count: number;
  listBytes: number;
  offset: number;
  at: number;
}

/** @throws Refusal if the file isn't a zip, is damaged, or has too many entries */
export function readZipDirectory(zip: Bytes): ZipDirectory {
  const narrow = findEndRecord(zip);
  const { count, listBytes, offset, at } = findZip64EndRecord(zip, narrow.at) ?? narrow;
  if (offset + listBytes !== at) throw makeZipError("its table of contents is in the wrong place");
  if (listBytes > LIST_BYTES_MAX)
    throw new Refusal(
      `The zip's table of contents exceeds the limit of ${LIST_BYTES_MAX / 1_048_576} MiB: submit only your own files.`,
    );
  const raw = parseEntries(zip.read(offset, listBytes), count);
  const decoder = chooseDecoder(raw.flatMap(({ name, unicodeName }) => (unicodeName === undefined ? [name] : [])));
  const entries = raw.map(({ unicodeName, ...entry }) => ({
    ...entry,
    name: unicodeName ?? decoder.decode(entry.name),
  }));
  return { entries, codePage: decoder.codePage };
}

/** Finds the end record: the last signature whose comment reaches exactly to the end of the file. */
function findEndRecord(zip: Bytes): EndRecord {
  const from = Math.max(0, zip.size - END_BYTES - COMMENT_MAX);
  const tail = viewOf(zip.read(from, zip.size - from));
  for (let at = tail.byteLength - END_BYTES; at >= 0; at--) {
    const isEnd = tail.getUint32(at, true) === END_SIGNATURE;
    if (!isEnd || tail.getUint16(at + 20, true) !== tail.byteLength - at - END_BYTES) continue;
    const listBytes = tail.getUint32(at + 12, true);
    const offset = tail.getUint32(at + 16, true);
    return { count: tail.getUint16(at + 10, true), listBytes, offset, at: from + at };
  }
  throw makeZipError("its table of contents is missing");
}

/** Returns the zip64 end record, or undefined if there is none. Some tools write one even for small zips. */
function findZip64EndRecord(zip: Bytes, narrowAt: number): EndRecord | undefined {
  if (narrowAt < LOCATOR_BYTES) return undefined;
  const locator = viewOf(zip.read(narrowAt - LOCATOR_BYTES, LOCATOR_BYTES));
  if (locator.getUint32(0, true) !== LOCATOR_SIGNATURE) return undefined;
  const at = readUint64(locator, 8);
  const end = at + WIDE_END_BYTES <= narrowAt ? viewOf(zip.read(at, WIDE_END_BYTES)) : undefined;
  if (end?.getUint32(0, true) !== WIDE_END_SIGNATURE) throw makeZipError("its table of contents is in the wrong place");
  return { count: readUint64(end, 32), listBytes: readUint64(end, 40), offset: readUint64(end, 48), at };
}

function parseEntries(list: Uint8Array, count: number): RawEntry[] {
  const entries: RawEntry[] = [];
  let at = 0;
  while (entries.length < count) {
    const head = viewOf(list.subarray(at, at + ENTRY_BYTES));
    if (head.byteLength < ENTRY_BYTES || head.getUint32(0, true) !== ENTRY_SIGNATURE)
      throw makeZipError("its table of contents is damaged");
    const nameEnd = at + ENTRY_BYTES + head.getUint16(28, true);
    const extraEnd = nameEnd + head.getUint16(30, true);
    const next = extraEnd + head.getUint16(32, true);
    if (next > list.length) throw makeZipError("its table of contents is damaged");
    entries.push(parseEntry(head, list.subarray(at + ENTRY_BYTES, nameEnd), list.subarray(nameEnd, extraEnd)));
    at = next;
  }
  if (at !== list.length) throw makeZipError("its table of contents is longer than its declared size");
  return entries;
}

function parseEntry(head: DataView, name: Uint8Array, extra: Uint8Array): RawEntry {
  const flags = head.getUint16(8, true);
  const wide = wideNumbersIn(extra);
  // The extra field holds only the numbers that didn't fit in 32 bits, in this order.
  const [bytes, packedBytes, offset] = [24, 20, 42]
    .map((at) => head.getUint32(at, true))
    .map((narrow) => (narrow === IN_ZIP64 ? (wide.shift() ?? narrow) : narrow));
  return {
    name: rawName(name),
    unicodeName: (flags & NAME_IN_UTF8) === 0 ? unicodePathIn(extra, name) : fromUtf8(rawName(name)),
    mode: UNIX_HOSTS.includes(head.getUint8(5)) ? head.getUint16(40, true) : 0,
    isEncrypted: (flags & (ENCRYPTED | ENCRYPTED_LIST)) !== 0,
    method: head.getUint16(10, true),
    crc: head.getUint32(16, true),
    packedBytes,
    bytes,
    offset,
  };
}

/** Returns an extra field's contents, which are empty if it is missing. A field starts with its id and its length. */
function fieldIn(extra: Uint8Array, id: number): Uint8Array {
  const view = viewOf(extra);
  for (let at = 0; at + 4 <= extra.length; at += 4 + view.getUint16(at + 2, true))
    if (view.getUint16(at, true) === id) return extra.subarray(at + 4, at + 4 + view.getUint16(at + 2, true));
  return new Uint8Array();
}

function wideNumbersIn(extra: Uint8Array): number[] {
  const field = viewOf(fieldIn(extra, ZIP64_FIELD));
  return Array.from({ length: Math.floor(field.byteLength / 8) }, (_, i) => readUint64(field, 8 * i));
}

/** The field is out of date if its checksum differs: a tool that doesn't know it has renamed the entry. */
function unicodePathIn(extra: Uint8Array, name: Uint8Array): string | undefined {
  const field = fieldIn(extra, UNICODE_PATH_FIELD);
  if (field.length <= 5 || viewOf(field).getUint32(1, true) !== new Crc32().add(name).finish()) return undefined;
  return fromUtf8(rawName(field.subarray(5)));
}
