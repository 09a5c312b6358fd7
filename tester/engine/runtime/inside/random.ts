/**
 * Implements `Math.random` and `crypto` from the seed. It uses only integer arithmetic, so all machines get the same
 * values.
 */
import { BLOCK_WORDS, drawBlock, KEY_WORDS } from "../../sim/chacha";
import type { Entropy } from "../../sim/random";
import { IS_CLOSE_DRAW, isCloseDraw, takeUnlucky } from "../../sim/unlucky-draw";
import { charCodeAt, ErrorBuiltin, install, put, realm, setHas, TypeErrorBuiltin } from "./builtins";
import { BytesBuiltin, isView, byteRangeOf, typedArrayName } from "./views";
import { node } from "./node";

function digitOf(code: number): number {
  return code < 58 ? code - 48 : code - 87;
}

function byteAt(hex: string, at: number): number {
  return (digitOf(charCodeAt(hex, at)) << 4) | digitOf(charCodeAt(hex, at + 1));
}

export function seedRandom(entropy: Entropy): void {
  for (let word = 0; word < KEY_WORDS; word++) {
    let value = 0;
    // Little-endian: the first two digits are the word's lowest byte.
    for (let i = 6; i >= 0; i -= 2) value = (value << 8) | byteAt(entropy.key, 8 * word + i);
    node.randomKey[word] = value;
  }
}

export function setLuck(draws: number, low: number, width: number): void {
  node.luck = { draws, low, width };
}

function uint32(): number {
  const drawn = node.wordsDrawn++;
  const at = drawn % BLOCK_WORDS;
  if (at === 0) drawBlock(node.randomBlock, node.randomKey, drawn / BLOCK_WORDS, 0, 0, 0);
  return node.randomBlock[at]! >>> 0;
}

/** Returns a number in [0, 1) with 53 random bits, like `Math.random`. */
function random(): number {
  const fair = ((uint32() >>> 5) * 67_108_864 + (uint32() >>> 6)) / 9_007_199_254_740_992;
  return takeUnlucky(node.luck, fair) ?? fair;
}

const QUOTA_BYTES = 65_536;
const INTEGER_ARRAYS = new Set([
  "Int8Array",
  "Uint8Array",
  "Uint8ClampedArray",
  "Int16Array",
  "Uint16Array",
  "Int32Array",
  "Uint32Array",
  "BigInt64Array",
  "BigUint64Array",
]);

function getRandomValues<T extends ArrayBufferView>(array: T): T {
  const name = typedArrayName(array);
  if (!isView(array) || name === undefined || !setHas(INTEGER_ARRAYS, name)) {
    throw new TypeErrorBuiltin("crypto.getRandomValues needs an integer typed array");
  }
  const { buffer, offset, bytes: size } = byteRangeOf(array);
  if (size > QUOTA_BYTES) {
    const error = new ErrorBuiltin(`crypto.getRandomValues fills at most ${QUOTA_BYTES} bytes at once`);
    put(error, "name", "QuotaExceededError");
    throw error;
  }
  const bytes = new BytesBuiltin(buffer, offset, size);
  for (let i = 0; i < size; i++) bytes[i] = uint32() & 0xff;
  return array;
}

const HEX = "0123456789abcdef";

/** Returns a version 4 UUID. */
function randomUUID(): string {
  let text = "";
  for (let i = 0; i < 32; i++) {
    if (i === 8 || i === 12 || i === 16 || i === 20) text += "-";
    const digit = uint32() & 0xf;
    text += i === 12 ? "4" : HEX[i === 16 ? 8 | (digit & 3) : digit]!;
  }
  return text;
}

export function installRandom(): void {
  Math.random = random;
  const crypto = { getRandomValues, randomUUID };
  install(crypto, Symbol.for(IS_CLOSE_DRAW), () => isCloseDraw(node.luck));
  install(realm, "crypto", crypto);
}
