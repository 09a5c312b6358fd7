// In the old generator, each draw's low bit was a linear function of 32 bits, which were an invertible hash of the seed.
const M = (1n << 64n) - 1n;
const turned = (x: bigint, by: bigint): bigint => ((x << by) | (x >> (64n - by))) & M;

/** Packs the low bits of 64 draws into one number, with the first draw in the lowest bit. */
function lowBits(begin: number): bigint {
  let s0 = (0xffffffffn << 32n) | BigInt(~begin >>> 0), s1 = BigInt(begin >>> 0) << 32n, bits = 0n;
  for (let draw = -20n; draw < 64n; draw++) {
    if (draw >= 0n) bits |= ((s0 ^ s1) & 1n) << draw;
    const sum = s0 ^ s1;
    [s0, s1] = [turned(s0, 24n) ^ sum ^ ((sum << 16n) & M), turned(sum, 37n)];
  }
  return bits;
}

/** Returns the generator's initial state, or undefined if the bytes come from a different generator. */
export function beginOf(bytes: Uint8Array): number | undefined {
  let [want, begin] = [lowBits(0), 0];
  bytes.forEach((byte, i) => (want ^= BigInt(byte & 1) << BigInt(i)));
  const rows = Array.from({ length: 32 }, (_, i): [bigint, number] => [lowBits(1 << i) ^ lowBits(0), 1 << i]);
  for (let bit = 1n; bit <= M; bit <<= 1n) {
    const at = rows.findIndex(([row]) => row & bit);
    if (at < 0) continue;
    const [[pivot, name]] = rows.splice(at, 1);
    for (const row of rows) if (row[0] & bit) [row[0], row[1]] = [row[0] ^ pivot, row[1] ^ name];
    if (want & bit) [want, begin] = [want ^ pivot, begin ^ name];
  }
  return want === 0n ? begin : undefined;
}

const unshifted = (h: number, by: number): number => [1, 2].reduce((x) => h ^ (x >>> by), h ^ (h >>> by));
const calm = (h: number): number => unshifted(Math.imul(unshifted(Math.imul(unshifted(h, 16), 0x7ed1b41d), 13), 0xa5cb9243), 16);
const before = (h: number): number => calm(Math.imul(h - 0xe6546b64, 0xcccccccd));

/** Recovers the run's seed from the generator's initial state. */
export function seedOf(begin: number, me: number): number {
  const words = [0, 1, 0, me, 4, ...[..."ecid"].map((letter) => letter.charCodeAt(0)), 0];
  return (before(words.reduce((h, word) => before(h) ^ word, calm(begin))) ^ 0x9747b28c) >>> 0;
}
