import { imul, scramble } from "./hash";

/** The n-gram lengths. A lookup uses the longest one that fits in its text. */
const SIZES = [8, 4, 2, 1];
const FACTOR = 31;
/** The size of the filter, in bits per character of text. This keeps at most one bit in 16 set. */
const BITS_PER_CHAR = 16;
const BITS_MIN = 1 << 10;
const BITS_MAX = 1 << 27;

/** An n-gram index that quickly rules out most strings that aren't a substring of any of the given texts. */
export class Grams {
  private readonly filters = new Map<number, BloomFilter>();

  constructor(private readonly texts: readonly string[]) {}

  get bytes(): number {
    return [...this.filters.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** Returns false only if none of the texts contains `text`. */
  mayContain(text: string): boolean {
    const size = SIZES.find((each) => each <= text.length);
    if (size === undefined) return true;
    let filter = this.filters.get(size);
    if (filter === undefined) {
      filter = new BloomFilter(size, this.texts);
      this.filters.set(size, filter);
    }
    return filter.mayContain(text);
  }
}

/** A Bloom filter of all n-grams of one length. */
class BloomFilter {
  private readonly bits: Int32Array;
  /** The rolling hash's weight for the character that leaves the window. */
  private readonly leaving: number;

  constructor(
    private readonly size: number,
    texts: readonly string[],
  ) {
    this.leaving = Array.from({ length: size }).reduce<number>((product) => imul(product, FACTOR), 1);
    const totalChars = texts.reduce((sum, text) => sum + text.length, 0);
    let bits = BITS_MIN;
    while (bits < totalChars * BITS_PER_CHAR && bits < BITS_MAX) bits *= 2;
    this.bits = new Int32Array(bits >> 5);
    for (const text of texts) this.testOrSetBits(text, true);
  }

  get bytes(): number {
    return this.bits.byteLength;
  }

  mayContain(text: string): boolean {
    return this.testOrSetBits(text, false);
  }

  /** Checks whether the bits for all n-grams of a text are set. With `shouldSet`, it sets them instead. */
  private testOrSetBits(text: string, shouldSet: boolean): boolean {
    const { size, bits, leaving } = this;
    let hash = 0;
    for (let i = 0; i < text.length; i++) {
      hash = (imul(hash, FACTOR) + text.charCodeAt(i)) | 0;
      if (i >= size) hash = (hash - imul(text.charCodeAt(i - size), leaving)) | 0;
      if (i < size - 1) continue;
      const bit = scramble(hash) & (bits.length * 32 - 1);
      if (shouldSet) bits[bit >>> 5] |= 1 << (bit & 31);
      else if ((bits[bit >>> 5] & (1 << (bit & 31))) === 0) return false;
    }
    return true;
  }
}
