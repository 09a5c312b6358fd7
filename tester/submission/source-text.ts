/** Decodes a submitted file, regardless of which encoding the editor used. */
import { decodeText } from "../base/text/decode";
import { makeTooLargeError, Unreadable, type Path, type Tree } from "./tree";

/** The maximum size of one file, both as saved and in UTF-8. A complete, correct submission has about 40,000 bytes. */
export const FILE_BYTES_MAX = 262_144;

const BYTE_ORDER_MARK = "\ufeff";

/**
 * Returns a file's text. A UTF-8 file is preserved exactly, including its byte order mark and line endings, because its
 * hash depends on them.
 *
 * @throws Unreadable if the file is too large, or isn't text
 */
export function decodeSource(bytes: Uint8Array): string {
  if (bytes.length > FILE_BYTES_MAX) throw makeTooLargeError(FILE_BYTES_MAX);
  const { text, encoding } = decodeText(bytes);
  if (text.includes("\0")) throw new Unreadable("not a text file");
  if (bytesIn(text) > FILE_BYTES_MAX) throw makeTooLargeError(FILE_BYTES_MAX);
  return encoding === "utf-8" && bytesIn(text) < bytes.length ? BYTE_ORDER_MARK + text : text;
}

/** Returns a file's text, or "" if it can't be read. The reason is reported later, if the file is selected. */
export function readTextOrEmpty(tree: Tree, file: Path): string {
  try {
    return decodeSource(tree.read(file, FILE_BYTES_MAX));
  } catch (error) {
    if (error instanceof Unreadable) return "";
    throw error;
  }
}

/** Returns the size of a string in UTF-8. */
export function bytesIn(text: string): number {
  return new TextEncoder().encode(text).length;
}
