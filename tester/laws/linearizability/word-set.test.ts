import { imul, scramble } from "./hash";
import { WordSet } from "./word-set";

test("a sequence is added only once and is distinct from others with the same prefix", () => {
  const set = new WordSet();
  const add = (...words: number[]): boolean => set.add(Int32Array.from(words), words.length);
  for (const words of [[], [0], [0, 0], [1], [1, 0], [1, -1], [-1, 1], [1, 0, 7]]) {
    expect([words, add(...words), add(...words)]).toEqual([words, true, false]);
  }
  // Words beyond the length are ignored.
  expect(set.add(Int32Array.of(1, 0, 9), 2)).toBe(false);
});

test("grows without losing entries and tracks its size in bytes", () => {
  const set = new WordSet();
  const empty = set.bytes;
  const words = (i: number) => Int32Array.from({ length: 1 + (i % 5) }, (_, k) => (k === 0 ? i : k));
  const addAll = (): boolean[] => Array.from({ length: 5_000 }, (_, i) => set.add(words(i), words(i).length));
  expect(addAll().every((isNew) => isNew)).toBe(true);
  const { bytes } = set;
  // An entry averages three words, plus one for its length. The index and unused space at most double that.
  expect(bytes).toBeGreaterThan(5_000 * 4 * 4 + empty);
  expect(bytes).toBeLessThan(5_000 * 4 * 4 * 5);
  expect(addAll().some((isNew) => isNew)).toBe(false);
  expect(set.bytes).toBe(bytes);
});

test("takes a sequence that is longer than the next page", () => {
  const set = new WordSet();
  const long = Int32Array.from({ length: 1 << 12 }, (_, i) => i);
  expect([set.add(long, long.length), set.add(long, long.length), set.add(long, long.length - 1)]).toEqual([
    true,
    false,
    true,
  ]);
});

test("the hash ends with MurmurHash3's finalizer", () => {
  expect(scramble(1)).toBe(0x514e28b7);
});

test("sequences with the same hash stay distinct", () => {
  // The last word is solved for, so that every sequence's hash is 0. 0x0e8b2f51 is the inverse of the hash's factor.
  const colliding = (start: number[]): Int32Array => {
    const hash = start.reduce((sum, word) => imul(sum ^ word, 0x9e3779b1) ^ (sum >>> 15), start.length + 1);
    return Int32Array.of(...start, hash ^ imul(hash >>> 15, 0x0e8b2f51));
  };
  const set = new WordSet();
  const sequences = [[1], [2], []].map(colliding);
  expect([...sequences, ...sequences].map((words) => set.add(words, words.length))).toEqual([
    true,
    true,
    true,
    false,
    false,
    false,
  ]);
});

test("the size in bytes is that of its arrays", () => {
  const set = new WordSet();
  for (let i = 0; i < 600; i++) set.add(Int32Array.of(i), 1);
  const arrays = Object.values(set)
    .flat()
    .filter((each): each is Int32Array => ArrayBuffer.isView(each));
  expect(set.bytes).toBe(arrays.reduce((sum, { byteLength }) => sum + byteLength, 0));
});
