/** Returns the length of a string in UTF-8 bytes, without encoding it. */
export function utf8Bytes(text: string): number {
  return Buffer.byteLength(text);
}
