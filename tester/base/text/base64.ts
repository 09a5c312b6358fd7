/** Bytes as Base64, and back. Browsers and Node have the same functions for it. */
export function base64Of(bytes: Uint8Array): string {
  // In pieces that a call can take.
  let text = "";
  for (let at = 0; at < bytes.length; at += 8_192) text += String.fromCharCode(...bytes.subarray(at, at + 8_192));
  return btoa(text);
}

/** @throws DOMException for what isn't Base64 */
export function bytesOf(base64: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}
