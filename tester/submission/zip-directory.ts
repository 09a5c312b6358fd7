/**
 * The list of contents at the end of a zip (PKWARE's APPNOTE, 4.3.12 to 4.3.16, and 4.5.3). Only this list says what is in a zip,
 * so that two readers can't see two different ones in it; and nothing is unpacked to read it.
 */
import { UTF8 } from "../base/platform/utf8";
import { Refusal, type Bytes } from "./tree";

/** One entry, as the list has it: nothing of it is to be believed. */
export interface ZipEntry {
  /** With slashes between; a folder's ends in one. */
  name: string;
  /** Of a link or a device made on Unix; 0 where nothing is said. */
  mode: number;
  isEncrypted: boolean;
  /** 0 stored, 8 deflated. */
  method: number;
  crc: number;
  packedBytes: number;
  bytes: number;
  /** Where its own header begins, bytes from the beginning of the zip. */
  offset: number;
}

const END_SIGNATURE = 0x06054b50;
const END_BYTES = 22;
/** A comment may follow, as long as sixteen bits can say. */
const COMMENT_MAX = 0xffff;
/** In zip64, a wide end record and a locator that points to it stand before the end record. */
const WIDE_END_SIGNATURE = 0x06064b50;
const WIDE_END_BYTES = 56;
const LOCATOR_SIGNATURE = 0x07064b50;
const LOCATOR_BYTES = 20;
const ENTRY_SIGNATURE = 0x02014b50;
const ENTRY_BYTES = 46;

/** Most bytes of the list. A clone of the handout with its node_modules has some 3 MB. */
const LIST_BYTES_MAX = 16 * 1_048_576;

/** What stands in a field that is too narrow, and means that the number stands elsewhere (zip64). */
const IN_ZIP64 = 0xffffffff;
/** The id of the extra field in which these numbers stand. */
const ZIP64_FIELD = 0x0001;

/** Systems that write a file's mode as Unix does: Unix, and macOS. */
const UNIX_HOSTS = [3, 19];

const ENCRYPTED = 0x0001;
const ENCRYPTED_LIST = 0x2000;

/** The characters of the bytes 128 to 165 in code page 437, in which Windows writes names: its letters with accents. */
const CP437 = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑ";
/** Its byte for ß. */
const SHARP_S = 225;

function broken(what: string): Refusal {
  return new Refusal(`The zip file can't be read: ${what}. Create a new zip.`);
}

/** Reads numbers in these bytes. */
export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function wideAt(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}

/** What an end record says of the list, and where that record begins. */
interface End {
  count: number;
  listBytes: number;
  offset: number;
  at: number;
}

/** @throws Refusal when the file is no zip, or a broken or an endless one */
export function zipEntries(zip: Bytes): ZipEntry[] {
  const narrow = endOf(zip);
  const { count, listBytes, offset, at } = wideEndOf(zip, narrow.at) ?? narrow;
  if (offset + listBytes !== at) throw broken("its table of contents is in the wrong place");
  if (listBytes > LIST_BYTES_MAX)
    throw new Refusal(
      `The zip's table of contents exceeds the limit of ${LIST_BYTES_MAX / 1_048_576} MiB: submit only your own files.`,
    );
  return entriesIn(zip.read(offset, listBytes), count);
}

/** The end record: the last place that looks like one, with a comment that reaches to the end. */
function endOf(zip: Bytes): End {
  const from = Math.max(0, zip.size - END_BYTES - COMMENT_MAX);
  const tail = viewOf(zip.read(from, zip.size - from));
  for (let at = tail.byteLength - END_BYTES; at >= 0; at--) {
    const isEnd = tail.getUint32(at, true) === END_SIGNATURE;
    if (!isEnd || tail.getUint16(at + 20, true) !== tail.byteLength - at - END_BYTES) continue;
    const [listBytes, offset] = [tail.getUint32(at + 12, true), tail.getUint32(at + 16, true)];
    return { count: tail.getUint16(at + 10, true), listBytes, offset, at: from + at };
  }
  throw broken("its table of contents is missing");
}

/** The end record of zip64, which some tools write for a zip of any size; `undefined` if there is none. */
function wideEndOf(zip: Bytes, narrowAt: number): End | undefined {
  if (narrowAt < LOCATOR_BYTES) return undefined;
  const locator = viewOf(zip.read(narrowAt - LOCATOR_BYTES, LOCATOR_BYTES));
  if (locator.getUint32(0, true) !== LOCATOR_SIGNATURE) return undefined;
  const at = wideAt(locator, 8);
  const end = at + WIDE_END_BYTES <= narrowAt ? viewOf(zip.read(at, WIDE_END_BYTES)) : undefined;
  if (end?.getUint32(0, true) !== WIDE_END_SIGNATURE) throw broken("its table of contents is in the wrong place");
  return { count: wideAt(end, 32), listBytes: wideAt(end, 40), offset: wideAt(end, 48), at };
}

function entriesIn(list: Uint8Array, count: number): ZipEntry[] {
  const entries: ZipEntry[] = [];
  let at = 0;
  while (entries.length < count) {
    const head = viewOf(list.subarray(at, at + ENTRY_BYTES));
    if (head.byteLength < ENTRY_BYTES || head.getUint32(0, true) !== ENTRY_SIGNATURE)
      throw broken("its table of contents is damaged");
    const nameEnd = at + ENTRY_BYTES + head.getUint16(28, true);
    const extraEnd = nameEnd + head.getUint16(30, true);
    const next = extraEnd + head.getUint16(32, true);
    if (next > list.length) throw broken("its table of contents is damaged");
    entries.push(entryOf(head, list.subarray(at + ENTRY_BYTES, nameEnd), list.subarray(nameEnd, extraEnd)));
    at = next;
  }
  if (at !== list.length) throw broken("its table of contents is longer than its declared size");
  return entries;
}

function entryOf(head: DataView, name: Uint8Array, extra: Uint8Array): ZipEntry {
  const wide = wideNumbersIn(viewOf(extra));
  // The extra field has only the numbers that didn't fit, in this order.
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

/** The numbers in the zip64 field among an entry's extra fields. Each field begins with its id and its length. */
function wideNumbersIn(extra: DataView): number[] {
  for (let at = 0; at + 4 <= extra.byteLength; at += 4 + extra.getUint16(at + 2, true)) {
    if (extra.getUint16(at, true) !== ZIP64_FIELD) continue;
    const bytes = Math.min(extra.getUint16(at + 2, true), extra.byteLength - at - 4);
    return Array.from({ length: Math.floor(bytes / 8) }, (_, i) => wideAt(extra, at + 4 + 8 * i));
  }
  return [];
}

/** Many tools write UTF-8 and don't say so. Any other name is in code page 437, of which we know the usual letters. */
function nameOf(bytes: Uint8Array): string {
  try {
    return UTF8.decode(bytes);
  } catch {
    const letterOf = (byte: number): string => (byte === SHARP_S ? "ß" : (CP437[byte - 128] ?? "\ufffd"));
    return Array.from(bytes, (byte) => (byte < 128 ? String.fromCharCode(byte) : letterOf(byte))).join("");
  }
}
