/**
 * Translates between names and what a disk stores. `unzip` creates names that aren't UTF-8 from a zip made on Windows.
 * They are read as Windows-1252.
 */
import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { sep } from "node:path";
import { system } from "../base/platform/system";
import { decodeText } from "../base/text/decode";

/** The limit of common file systems. */
const NAME_BYTES_MAX = 255;
/** How many bytes of each end a shortened name keeps. A platform's numbers and the extension are near an end. */
const END_BYTES = 90;

/**
 * Returns a name that the system can store. A long name loses its middle, and a checksum keeps it distinct. A forbidden
 * character becomes the replacement character, which no source file may have either.
 */
export function storableName(name: string, systemName = system.name): string {
  const allowed = name.replace(systemName === "Windows" ? /[<>:"|?*\p{Cc}]/gu : /\0/g, "\ufffd");
  const bytes = Buffer.from(allowed);
  if (bytes.length <= NAME_BYTES_MAX) return allowed;
  const checksum = createHash("sha256").update(name).digest("hex").slice(0, 8);
  const ends = [bytes.subarray(0, END_BYTES), bytes.subarray(-END_BYTES)];
  return ends.map((end) => end.toString().replaceAll("\ufffd", "")).join(`…${checksum}…`);
}

export function nameFromDisk(name: Buffer): string {
  return isUtf8(name) ? name.toString() : [...name].map(letterOf).join("");
}

function letterOf(byte: number): string {
  return byte < 128 ? String.fromCharCode(byte) : upperHalf()[byte - 128];
}

let letters: string | undefined;

/** Returns the characters of the bytes 128 to 255. */
function upperHalf(): string {
  return (letters ??= decodeText(new Uint8Array(128).map((_, i) => 128 + i)).text);
}

function byteOf(letter: string): number {
  return letter < "\x80" ? letter.charCodeAt(0) : 128 + upperHalf().indexOf(letter);
}

/**
 * Reverses {@link nameFromDisk} for each name in a path. Returns the path itself if it needs no change, or doesn't
 * exist.
 */
export function pathOnDisk(path: string): string | Buffer {
  if (/^[ -~]*$/.test(path) || existsSync(path)) return path;
  const found = path.split(sep).reduce((prefix: Buffer, name, i) => {
    const segment = i === 0 ? name : sep + name;
    const plain = Buffer.concat([prefix, Buffer.from(segment)]);
    return existsSync(plain) ? plain : Buffer.concat([prefix, Buffer.from(Array.from(segment, byteOf))]);
  }, Buffer.alloc(0));
  return existsSync(found) ? found : path;
}
