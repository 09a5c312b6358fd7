/** The text of one handed-in file, in whichever encoding an editor saved it. */
import { decodeText } from "../base/text/decode";
import { tooLarge, Unreadable } from "./tree";

/** Most bytes of one file, as it is saved and in UTF-8. A whole right submission has some 40,000. */
export const FILE_BYTES_MAX = 262_144;

const BYTE_ORDER_MARK = "\ufeff";

/**
 * A file in UTF-8 stays as it is, byte for byte, with its byte order mark and its line ends: its hash depends on them.
 * @throws Unreadable if it is too large, or no text
 */
export function sourceText(bytes: Uint8Array): string {
  if (bytes.length > FILE_BYTES_MAX) throw tooLarge(FILE_BYTES_MAX);
  const { text, encoding } = decodeText(bytes);
  // Half a surrogate pair has no bytes in UTF-8, in which the files are staged.
  if (/[\0\p{Surrogate}]/u.test(text)) throw new Unreadable("not a text file");
  if (bytesIn(text) > FILE_BYTES_MAX) throw tooLarge(FILE_BYTES_MAX);
  return encoding === "utf-8" && bytesIn(text) < bytes.length ? BYTE_ORDER_MARK + text : text;
}

/** The size of a text in UTF-8. */
export function bytesIn(text: string): number {
  return new TextEncoder().encode(text).length;
}
