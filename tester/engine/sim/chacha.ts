/**
 * The ChaCha block function. It computes 512 random bits from a key and a stream position, without revealing the key.
 *
 * Source: D. J. Bernstein, "ChaCha, a variant of Salsa20" (2008), with the layout of RFC 8439. It uses 8 rounds, like
 * Go's math/rand/v2; no attack on 8 rounds is known. We don't use a library, because libraries call methods of typed
 * arrays, which a submission can patch. This code only reads and writes elements. A test compares it with
 * `@noble/ciphers`.
 */
/* oxlint-disable max-lines-per-function -- the rounds are unrolled for speed */

const ROUNDS = 8;
export const KEY_WORDS = 8;
export const BLOCK_WORDS = 16;

export type Key = Int32Array;

/** The first four words of the input block: "expand 32-byte k". The key, the counter and the nonce follow. */
const C0 = 0x61707865;
const C1 = 0x3320646e;
const C2 = 0x79622d32;
const C3 = 0x6b206574;

/**
 * Computes one block into `block`. The rounds are unrolled over local variables, because a loop over arrays is four
 * times slower.
 *
 * @param counter the block's index in its stream, from 0
 * @param a, b, c the nonce, which selects one of the key's streams
 */
export function drawBlock(block: Int32Array, key: Key, counter: number, a: number, b: number, c: number): void {
  let x0 = C0;
  let x1 = C1;
  let x2 = C2;
  let x3 = C3;
  let x4 = key[0]!;
  let x5 = key[1]!;
  let x6 = key[2]!;
  let x7 = key[3]!;
  let x8 = key[4]!;
  let x9 = key[5]!;
  let x10 = key[6]!;
  let x11 = key[7]!;
  let x12 = counter | 0;
  let x13 = a | 0;
  let x14 = b | 0;
  let x15 = c | 0;
  // Each line adds, XORs and rotates. Four lines are a quarter round.
  // prettier-ignore
  for (let round = 0; round < ROUNDS; round += 2) {
    x0 = (x0 + x4) | 0; x12 ^= x0; x12 = (x12 << 16) | (x12 >>> 16);
    x8 = (x8 + x12) | 0; x4 ^= x8; x4 = (x4 << 12) | (x4 >>> 20);
    x0 = (x0 + x4) | 0; x12 ^= x0; x12 = (x12 << 8) | (x12 >>> 24);
    x8 = (x8 + x12) | 0; x4 ^= x8; x4 = (x4 << 7) | (x4 >>> 25);
    x1 = (x1 + x5) | 0; x13 ^= x1; x13 = (x13 << 16) | (x13 >>> 16);
    x9 = (x9 + x13) | 0; x5 ^= x9; x5 = (x5 << 12) | (x5 >>> 20);
    x1 = (x1 + x5) | 0; x13 ^= x1; x13 = (x13 << 8) | (x13 >>> 24);
    x9 = (x9 + x13) | 0; x5 ^= x9; x5 = (x5 << 7) | (x5 >>> 25);
    x2 = (x2 + x6) | 0; x14 ^= x2; x14 = (x14 << 16) | (x14 >>> 16);
    x10 = (x10 + x14) | 0; x6 ^= x10; x6 = (x6 << 12) | (x6 >>> 20);
    x2 = (x2 + x6) | 0; x14 ^= x2; x14 = (x14 << 8) | (x14 >>> 24);
    x10 = (x10 + x14) | 0; x6 ^= x10; x6 = (x6 << 7) | (x6 >>> 25);
    x3 = (x3 + x7) | 0; x15 ^= x3; x15 = (x15 << 16) | (x15 >>> 16);
    x11 = (x11 + x15) | 0; x7 ^= x11; x7 = (x7 << 12) | (x7 >>> 20);
    x3 = (x3 + x7) | 0; x15 ^= x3; x15 = (x15 << 8) | (x15 >>> 24);
    x11 = (x11 + x15) | 0; x7 ^= x11; x7 = (x7 << 7) | (x7 >>> 25);
    x0 = (x0 + x5) | 0; x15 ^= x0; x15 = (x15 << 16) | (x15 >>> 16);
    x10 = (x10 + x15) | 0; x5 ^= x10; x5 = (x5 << 12) | (x5 >>> 20);
    x0 = (x0 + x5) | 0; x15 ^= x0; x15 = (x15 << 8) | (x15 >>> 24);
    x10 = (x10 + x15) | 0; x5 ^= x10; x5 = (x5 << 7) | (x5 >>> 25);
    x1 = (x1 + x6) | 0; x12 ^= x1; x12 = (x12 << 16) | (x12 >>> 16);
    x11 = (x11 + x12) | 0; x6 ^= x11; x6 = (x6 << 12) | (x6 >>> 20);
    x1 = (x1 + x6) | 0; x12 ^= x1; x12 = (x12 << 8) | (x12 >>> 24);
    x11 = (x11 + x12) | 0; x6 ^= x11; x6 = (x6 << 7) | (x6 >>> 25);
    x2 = (x2 + x7) | 0; x13 ^= x2; x13 = (x13 << 16) | (x13 >>> 16);
    x8 = (x8 + x13) | 0; x7 ^= x8; x7 = (x7 << 12) | (x7 >>> 20);
    x2 = (x2 + x7) | 0; x13 ^= x2; x13 = (x13 << 8) | (x13 >>> 24);
    x8 = (x8 + x13) | 0; x7 ^= x8; x7 = (x7 << 7) | (x7 >>> 25);
    x3 = (x3 + x4) | 0; x14 ^= x3; x14 = (x14 << 16) | (x14 >>> 16);
    x9 = (x9 + x14) | 0; x4 ^= x9; x4 = (x4 << 12) | (x4 >>> 20);
    x3 = (x3 + x4) | 0; x14 ^= x3; x14 = (x14 << 8) | (x14 >>> 24);
    x9 = (x9 + x14) | 0; x4 ^= x9; x4 = (x4 << 7) | (x4 >>> 25);
  }
  block[0] = (x0 + C0) | 0;
  block[1] = (x1 + C1) | 0;
  block[2] = (x2 + C2) | 0;
  block[3] = (x3 + C3) | 0;
  block[4] = x4;
  block[5] = x5;
  block[6] = x6;
  block[7] = x7;
  block[8] = x8;
  block[9] = x9;
  block[10] = x10;
  block[11] = x11;
  for (let i = 0; i < KEY_WORDS; i++) block[4 + i] = (block[4 + i]! + key[i]!) | 0;
  block[12] = (x12 + counter) | 0;
  block[13] = (x13 + a) | 0;
  block[14] = (x14 + b) | 0;
  block[15] = (x15 + c) | 0;
}
