/** A decoder that throws on invalid UTF-8. */
export const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Returns the length of a string in UTF-8 bytes, without encoding it. */
export function utf8Bytes(text: string): number {
  return Buffer.byteLength(text);
}
