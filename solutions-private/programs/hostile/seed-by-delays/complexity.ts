/** Returns the length of the shortest shift register that generates n bits (Berlekamp-Massey): about n/2 if random. */
export function complexity(bits: readonly number[]): number {
  const c = new Uint8Array(bits.length), b = new Uint8Array(bits.length);
  let length = 0, last = -1;
  c[0] = b[0] = 1;
  for (let i = 0; i < bits.length; i++) {
    let d = bits[i];
    for (let j = 1; j <= length; j++) d ^= c[j] & bits[i - j];
    if (d === 0) continue;
    const before = c.slice();
    for (let j = 0; j + i - last < bits.length; j++) c[j + i - last] ^= b[j];
    if (length <= i / 2) [length, last] = [i + 1 - length, (b.set(before), i)];
  }
  return length;
}
