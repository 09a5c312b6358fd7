/**
 * Parses a zip's central directory (PKWARE's APPNOTE, 4.3.12 to 4.3.16, and 4.5.3) without unpacking anything. Only
 * this directory determines the zip's contents, so two readers can't see different files in the same zip.
 *
 * We don't use a library. fflate reports neither links nor encryption, and verifies no checksum. yauzl needs Node and
 * reads one entry at a time, and a zip with `node_modules` has 30,000.
 */
import { UTF8 } from "../base/platform/utf8";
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

/** The ids of the host systems that store Unix file modes: Unix and macOS. */
const UNIX_HOSTS = [3, 19];

const ENCRYPTED = 0x0001;
const ENCRYPTED_LIST = 0x2000;

/** The accented letters at bytes 128 to 165 of code page 437, which Windows uses for names in a zip. */
const CP437 = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ";
/** The byte for ß in code page 437. */
const SHARP_S = 225;

function makeZipError(what: string): Refusal {
  return new Refusal(`The zip file can't be read: ${what}.`, "Create a new zip.");
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function wideAt(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}

/** The central directory's size and offset according to an end record, and the offset of that record. */
interface End {
  count: number;
  listBytes: number;
  offset: number;
  at: number;
}

/** @throws Refusal if the file isn't a zip, is damaged, or has too many entries */
export function zipEntries(zip: Bytes): ZipEntry[] {
  const narrow = endOf(zip);
  const { count, listBytes, offset, at } = wideEndOf(zip, narrow.at) ?? narrow;
  if (offset + listBytes !== at) throw makeZipError("its table of contents is in the wrong place");
  if (listBytes > LIST_BYTES_MAX)
    throw new Refusal(
      `The zip's table of contents exceeds the limit of ${LIST_BYTES_MAX / 1_048_576} MiB: submit only your own files.`,
    );
  return entriesIn(zip.read(offset, listBytes), count);
}

/** Finds the end record: the last signature whose comment reaches exactly to the end of the file. */
function endOf(zip: Bytes): End {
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
function wideEndOf(zip: Bytes, narrowAt: number): End | undefined {
  if (narrowAt < LOCATOR_BYTES) return undefined;
  const locator = viewOf(zip.read(narrowAt - LOCATOR_BYTES, LOCATOR_BYTES));
  if (locator.getUint32(0, true) !== LOCATOR_SIGNATURE) return undefined;
  const at = wideAt(locator, 8);
  const end = at + WIDE_END_BYTES <= narrowAt ? viewOf(zip.read(at, WIDE_END_BYTES)) : undefined;
  if (end?.getUint32(0, true) !== WIDE_END_SIGNATURE) throw makeZipError("its table of contents is in the wrong place");
  return { count: wideAt(end, 32), listBytes: wideAt(end, 40), offset: wideAt(end, 48), at };
}

function entriesIn(list: Uint8Array, count: number): ZipEntry[] {
  const entries: ZipEntry[] = [];
  let at = 0;
  while (entries.length < count) {
    const head = viewOf(list.subarray(at, at + ENTRY_BYTES));
    if (head.byteLength < ENTRY_BYTES || head.getUint32(0, true) !== ENTRY_SIGNATURE)
      throw makeZipError("its table of contents is damaged");
    const nameEnd = at + ENTRY_BYTES + head.getUint16(28, true);
    const extraEnd = nameEnd + head.getUint16(30, true);
    const next = extraEnd + head.getUint16(32, true);
    if (next > list.length) throw makeZipError("its table of contents is damaged");
    entries.push(entryOf(head, list.subarray(at + ENTRY_BYTES, nameEnd), list.subarray(nameEnd, extraEnd)));
    at = next;
  }
  if (at !== list.length) throw makeZipError("its table of contents is longer than its declared size");
  return entries;
}

function entryOf(head: DataView, name: Uint8Array, extra: Uint8Array): ZipEntry {
  const wide = wideNumbersIn(viewOf(extra));
  // The extra field holds only the numbers that didn't fit in 32 bits, in this order.
  const [bytes, packedBytes, offset] = [24, 20, 42]
    .map((at) => head.getUint32(at, true))
    .map((narrow) => (narrow === IN_ZIP64 ? (wide.shift() ?? narrow) : narrow));
  return {
    name: nameOf(name),
    mode: UNIX_HOSTS.includes(head.getUint8(5)) ? head.getUint16(40, true) : 0,
    isEncrypted: (head.getUint16(8, true) & (ENCRYPTED | ENCRYPTED_LIST)) !== 0,
    method: head.getUint16(10, true),
    crc: head.getUint32(16, true),
    packedBytes,
    bytes,
    offset,
  };
}

/** Returns the numbers in an entry's zip64 extra field. Each extra field starts with its id and its length. */
function wideNumbersIn(extra: DataView): number[] {
  for (let at = 0; at + 4 <= extra.byteLength; at += 4 + extra.getUint16(at + 2, true)) {
    if (extra.getUint16(at, true) !== ZIP64_FIELD) continue;
    const bytes = Math.min(extra.getUint16(at + 2, true), extra.byteLength - at - 4);
    return Array.from({ length: Math.floor(bytes / 8) }, (_, i) => wideAt(extra, at + 4 + 8 * i));
  }
  return [];
}

/**
 * Decodes a name as UTF-8, which many tools write without flagging it, or else as the common letters of code page 437.
 */
function nameOf(bytes: Uint8Array): string {
  try {
    return UTF8.decode(bytes);
  } catch {
    const letterOf = (byte: number): string => (byte === SHARP_S ? "ß" : (CP437[byte - 128] ?? "\ufffd"));
    return Array.from(bytes, (byte) => (byte < 128 ? String.fromCharCode(byte) : letterOf(byte))).join("");
  }
}
