// Cached here, because under jest a lookup of the global `Math` costs more than the hash itself.
export const { imul } = Math;

/** MurmurHash3's finalizer (public domain, A. Appleby). Every input bit affects every output bit. */
export function scramble(word: number): number {
  let h = word | 0;
  h = imul(h ^ (h >>> 16), 0x85ebca6b);
  h = imul(h ^ (h >>> 13), 0xc2b2ae35);
  return h ^ (h >>> 16);
}
