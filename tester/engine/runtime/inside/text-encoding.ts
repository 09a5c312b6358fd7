/** Implements `TextEncoder` and `TextDecoder`, which a bare realm lacks, and measures strings in UTF-8. */
import { charCodeAt, regExpExec, install, realm, TypeErrorBuiltin } from "./builtins";
import { refuseOption } from "./options";
import { BytesBuiltin, elementsOf, isView, byteRangeOf, sizeOfBuffer } from "./views";

const { fromCharCode } = String;
const RangeErrorBuiltin = RangeError;
const LABEL = /^\s*(utf-?8|unicode-1-1-utf-8)\s*$/i;
const BEYOND_ASCII = /[\u0080-\uffff]/;
const REPLACEMENT = 0xfffd;

/** Returns a string's length in UTF-8 bytes. A lone surrogate counts as U+FFFD, which has 3 bytes. */
export function utf8Length(text: string): number {
  // Fast path: a service checks the size of its state after each entry, and the loop below is slow in a new realm.
  if (regExpExec(BEYOND_ASCII, text) === null) return text.length;
  let bytes = text.length;
  for (let i = 0; i < text.length; i++) {
    const unit = charCodeAt(text, i);
    if (unit < 0x80) continue;
    if (unit < 0x800) bytes += 1;
    else if (isPair(text, i)) {
      bytes += 2;
      i++;
    } else bytes += 2;
  }
  return bytes;
}

function isPair(text: string, at: number): boolean {
  const high = charCodeAt(text, at);
  if (high < 0xd800 || high > 0xdbff) return false;
  const low = charCodeAt(text, at + 1);
  return low >= 0xdc00 && low <= 0xdfff;
}

/** The code point at `at`; U+FFFD for a lone surrogate. */
function pointAt(text: string, at: number): number {
  const unit = charCodeAt(text, at);
  if (unit < 0xd800 || unit > 0xdfff) return unit;
  return isPair(text, at) ? 0x10000 + ((unit - 0xd800) << 10) + (charCodeAt(text, at + 1) - 0xdc00) : REPLACEMENT;
}

/** Writes one code point as UTF-8, and returns the offset after it. */
function writePoint(bytes: Uint8Array, at: number, point: number): number {
  if (point < 0x80) {
    bytes[at] = point;
    return at + 1;
  }
  const more = point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  bytes[at] = [0, 0xc0, 0xe0, 0xf0][more]! | (point >> (6 * more));
  for (let i = 1; i <= more; i++) bytes[at + i] = 0x80 | ((point >> (6 * (more - i))) & 0x3f);
  return at + 1 + more;
}

class TextEncoder {
  get encoding(): string {
    return "utf-8";
  }

  encode(text: unknown = ""): Uint8Array {
    const source = `${text as string}`;
    const bytes = new BytesBuiltin(utf8Length(source));
    let at = 0;
    for (let i = 0; i < source.length; i++) {
      const point = pointAt(source, i);
      if (point > 0xffff) i++;
      at = writePoint(bytes, at, point);
    }
    return bytes;
  }

  encodeInto(text: unknown, into: Uint8Array): { read: number; written: number } {
    const source = `${text as string}`;
    let read = 0;
    let written = 0;
    const room = elementsOf(into);
    while (read < source.length) {
      const point = pointAt(source, read);
      const size = point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
      if (written + size > room) break;
      written = writePoint(into, written, point);
      read += point > 0xffff ? 2 : 1;
    }
    return { read, written };
  }
}

/** A decoded code point, or −1 for invalid bytes, and the number of bytes consumed. */
interface ReadPoint {
  point: number;
  size: number;
}

/** Returns the number of continuation bytes after a lead byte, or 0 if it isn't a valid lead byte. */
function continuationBytes(lead: number): number {
  if (lead < 0xc2 || lead >= 0xf5) return 0;
  return lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
}

/** Whether `next` may follow `lead`. This excludes overlong forms, surrogates, and code points above U+10FFFF. */
function isValidSecondByte(lead: number, next: number): boolean {
  const low = lead === 0xe0 ? 0xa0 : lead === 0xf0 ? 0x90 : 0x80;
  const high = lead === 0xed ? 0x9f : lead === 0xf4 ? 0x8f : 0xbf;
  return next >= low && next <= high;
}

function readPoint(bytes: Uint8Array, at: number): ReadPoint {
  const lead = bytes[at]!;
  if (lead < 0x80) return { point: lead, size: 1 };
  const more = continuationBytes(lead);
  if (more === 0) return { point: -1, size: 1 };
  let point = lead & (0x3f >> more);
  for (let i = 1; i <= more; i++) {
    const next = bytes[at + i];
    const fits = next !== undefined && (i === 1 ? isValidSecondByte(lead, next) : next >= 0x80 && next <= 0xbf);
    if (!fits) return { point: -1, size: i };
    point = (point << 6) | (next & 0x3f);
  }
  return { point, size: more + 1 };
}

function bytesOf(source: unknown): Uint8Array {
  if (source === undefined) return new BytesBuiltin(0);
  if (isView(source)) {
    const { buffer, offset, bytes } = byteRangeOf(source);
    return new BytesBuiltin(buffer, offset, bytes);
  }
  if (sizeOfBuffer(source) !== undefined) return new BytesBuiltin(source as ArrayBuffer);
  throw new TypeErrorBuiltin("TextDecoder.decode needs an ArrayBuffer or a view of one");
}

class TextDecoder {
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;

  constructor(label = "utf-8", options?: { fatal?: boolean; ignoreBOM?: boolean }) {
    if (regExpExec(LABEL, label) === null) throw new RangeErrorBuiltin(`TextDecoder supports only utf-8, not ${label}`);
    this.fatal = options?.fatal === true;
    this.ignoreBOM = options?.ignoreBOM === true;
  }

  get encoding(): string {
    return "utf-8";
  }

  decode(source?: unknown, options?: unknown): string {
    refuseOption("TextDecoder", options, "stream");
    const bytes = bytesOf(source);
    const end = elementsOf(bytes);
    let text = "";
    for (let i = 0; i < end;) {
      const { point, size } = readPoint(bytes, i);
      if (point < 0 && this.fatal) throw new TypeErrorBuiltin("TextDecoder: the bytes are not UTF-8");
      if (point !== 0xfeff || i > 0 || this.ignoreBOM) text += textOfPoint(point < 0 ? REPLACEMENT : point);
      i += size;
    }
    return text;
  }
}

function textOfPoint(point: number): string {
  if (point < 0x10000) return fromCharCode(point);
  return fromCharCode(0xd800 + ((point - 0x10000) >> 10), 0xdc00 + ((point - 0x10000) & 0x3ff));
}

export function installTextEncoding(): void {
  install(realm, "TextEncoder", TextEncoder);
  install(realm, "TextDecoder", TextDecoder);
}
