/** Returns the 32-bit FNV-1a hash of a text's UTF-16 code units. Unlike node:crypto, it also works in browsers. */
export function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash >>> 0;
}
