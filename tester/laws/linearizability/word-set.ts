import { imul, scramble } from "./hash";

/** The first page is small, because most searches are small. Each later page doubles in size, up to `PAGE_WORDS`. */
const FIRST_PAGE_WORDS = 1 << 10;
const PAGE_WORDS = 1 << 18;
const WORD_BYTES = 4;

/**
 * A set of integer sequences, which holds the positions that a search has visited. It compares whole sequences, not
 * just hashes, because a collision would cause a wrong verdict.
 */
export class WordSet {
  /** The allocated memory. It is the same on every machine. */
  bytes = 0;
  private count = 0;
  /** An open-addressing table, at most half full. A slot holds an entry's number plus 1, or 0 if it is free. */
  private slots = new Int32Array(256);
  private hashes = new Int32Array(128);
  /** The page and offset of each entry. An entry is stored as its length, followed by its words. */
  private pageOf = new Int32Array(128);
  private placeOf = new Int32Array(128);
  /** The storage for the entries. Growing it adds a page, and copies nothing. */
  private readonly pages: Int32Array[] = [];
  private used = 0;

  constructor() {
    this.addPage(FIRST_PAGE_WORDS);
    this.bytes += (this.slots.length + 3 * this.hashes.length) * WORD_BYTES;
  }

  /** Adds the sequence of the first `length` words. Returns false if the set already had it. */
  add(words: Int32Array, length: number): boolean {
    let hash = length;
    for (let i = 0; i < length; i++) hash = imul(hash ^ words[i], 0x9e3779b1) ^ (hash >>> 15);
    hash = scramble(hash);
    const mask = this.slots.length - 1;
    let slot = hash & mask;
    for (let entry = this.slots[slot]; entry !== 0; entry = this.slots[slot]) {
      if (this.hashes[entry - 1] === hash && this.isAt(entry - 1, words, length)) return false;
      slot = (slot + 1) & mask;
    }
    this.append(slot, hash, words, length);
    return true;
  }

  private isAt(entry: number, words: Int32Array, length: number): boolean {
    const page = this.pages[this.pageOf[entry]];
    const place = this.placeOf[entry];
    if (page[place] !== length) return false;
    for (let i = 0; i < length; i++) if (page[place + 1 + i] !== words[i]) return false;
    return true;
  }

  private append(slot: number, hash: number, words: Int32Array, length: number): void {
    let page = this.pages[this.pages.length - 1];
    if (this.used + length + 1 > page.length) page = this.addPage(Math.max(length + 1, nextSize(page.length)));
    if (this.count === this.hashes.length) this.growEntries();
    this.slots[slot] = this.count + 1;
    this.hashes[this.count] = hash;
    this.pageOf[this.count] = this.pages.length - 1;
    this.placeOf[this.count] = this.used;
    page[this.used++] = length;
    for (let i = 0; i < length; i++) page[this.used++] = words[i];
    if (++this.count * 2 > this.slots.length) this.rehash();
  }

  private addPage(words: number): Int32Array {
    const page = new Int32Array(words);
    this.pages.push(page);
    this.used = 0;
    this.bytes += words * WORD_BYTES;
    return page;
  }

  private growEntries(): void {
    this.bytes += 3 * this.hashes.length * WORD_BYTES;
    this.hashes = twice(this.hashes);
    this.pageOf = twice(this.pageOf);
    this.placeOf = twice(this.placeOf);
  }

  private rehash(): void {
    this.bytes += this.slots.length * WORD_BYTES;
    this.slots = new Int32Array(this.slots.length * 2);
    const mask = this.slots.length - 1;
    for (let entry = 0; entry < this.count; entry++) {
      let slot = this.hashes[entry] & mask;
      while (this.slots[slot] !== 0) slot = (slot + 1) & mask;
      this.slots[slot] = entry + 1;
    }
  }
}

function nextSize(words: number): number {
  return Math.min(words * 2, PAGE_WORDS);
}

/** Returns a copy of the array with twice the length. */
export function twice(array: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(array.length * 2);
  larger.set(array);
  return larger;
}
