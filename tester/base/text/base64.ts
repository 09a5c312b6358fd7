/** Encodes bytes as Base64. It uses only functions that exist in both browsers and Node. */
export function encodeBase64(bytes: Uint8Array): string {
  // Convert in chunks, because the number of arguments in a call is limited.
  let text = "";
  for (let at = 0; at < bytes.length; at += 8_192) text += String.fromCharCode(...bytes.subarray(at, at + 8_192));
  return btoa(text);
}

/** @throws DOMException if the input isn't Base64 */
export function decodeBase64(base64: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
}
