/** Texts as bytes. */

/** Reads UTF-8 and nothing else. It throws if the bytes are something else. */
export const UTF8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Its bytes as UTF-8, which it needn't be written as for that. */
export function utf8Bytes(text: string): number {
  return Buffer.byteLength(text);
}
