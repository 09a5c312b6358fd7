/**
 * Handles file names that aren't UTF-8, which `unzip` creates from a zip made on Windows. They are read as
 * Windows-1252.
 */
import { isUtf8 } from "node:buffer";
import { existsSync } from "node:fs";
import { sep } from "node:path";
import { decodeText } from "../base/text/decode";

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
  const found = path.split(sep).reduce((above: Buffer, name, i) => {
    const step = i === 0 ? name : sep + name;
    const plain = Buffer.concat([above, Buffer.from(step)]);
    return existsSync(plain) ? plain : Buffer.concat([above, Buffer.from(Array.from(step, byteOf))]);
  }, Buffer.alloc(0));
  return existsSync(found) ? found : path;
}
