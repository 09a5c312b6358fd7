import * as fc from "fast-check";
import { chacha8 } from "@noble/ciphers/chacha.js";
import { BLOCK_WORDS, drawBlock } from "./chacha";
import { ALL_PPM, percent, Randomness, randomnessOf, Stream, type StreamName } from "./random";

const draws = (stream: Stream, count = 5): number[] => Array.from({ length: count }, () => stream.int(0, 999_999));
const fate = (seed: number, ...numbers: [number, number, number]): Stream =>
  new Randomness(seed).stream("fate", ...numbers);
const scenario = (seed: number): Stream => new Randomness(seed).stream("scenario");

test("a block matches a library's ChaCha8 output", async () => {
  await fc.assert(
    fc.property(
      fc.uint8Array({ minLength: 32, maxLength: 32 }),
      fc.nat(),
      fc.array(fc.nat(), { minLength: 3 }),
      (...drawn) => {
        const [keyBytes, counter, [a, b, c]] = drawn;
        const block = new Int32Array(BLOCK_WORDS);
        const nonce = new Uint8Array(Int32Array.of(a, b, c).buffer);
        drawBlock(block, new Int32Array(keyBytes.slice().buffer), counter, a, b, c);
        const expected = chacha8(keyBytes, nonce, new Uint8Array(4 * BLOCK_WORDS), undefined, counter);
        expect([...block]).toEqual([...new Int32Array(expected.buffer)]);
      },
    ),
    { seed: 1, numRuns: 20 },
  );
});

test("the first draws are pinned, because changing them would change every run", () => {
  expect(draws(fate(1, 0, 2, 7))).toEqual([607960, 564910, 110981, 570695, 932140]);
  expect(draws(scenario(2 ** 53 - 1))).toEqual([626864, 350447, 794948, 791277, 357532]);
  expect(new Randomness(1).entropy(2, 3).key).toEqual(
    "655c2c03ba8d95bcfaa5be4fb537c81137a4c0b89e32913f075400b353180f97",
  );
});

test("a different seed, name or number gives a different stream", () => {
  const names: StreamName[] = ["boot", "scenario", "edits"];
  const streams = [
    ...names.map((name) => new Randomness(1).stream(name as "boot")),
    scenario(2),
    scenario(1 + 2 ** 32),
    fate(1, 0, 0, 0),
    fate(1, 1, 0, 0),
    fate(1, 0, 1, 0),
    fate(1, 0, 0, 1),
    new Randomness(1).stream("late", 0, 0, 0),
  ];
  expect(new Set(streams.map((stream) => draws(stream).join(" "))).size).toBe(streams.length);
});

test("equal labels give the same stream, and drawing from one stream doesn't affect another", () => {
  const randomness = new Randomness(7);
  const one = randomness.stream("boot");
  const other = randomness.stream("scenario");
  draws(one, 3);
  expect(draws(other)).toEqual(draws(scenario(7)));
});

test("a restarted stream matches a new stream with the same labels", () => {
  const stream = fate(7, 1, 2, 3);
  draws(stream, 20);
  expect(draws(stream.restart(4, 5, 6), 20)).toEqual(draws(fate(7, 4, 5, 6), 20));
});

test("each draw consumes one word, so changing its range doesn't affect later draws", () => {
  for (let seed = 0; seed < 5; seed++) {
    const small = scenario(seed);
    const large = scenario(seed);
    small.int(0, 9);
    large.int(0, 2 ** 31);
    expect(draws(small)).toEqual(draws(large));
  }
});

test("the first draws of streams with neighboring numbers are evenly distributed", () => {
  const buckets = Array<number>(16).fill(0);
  const stream = fate(1, 0, 1, 0);
  for (let number = 0; number < 1_600; number++) buckets[stream.restart(0, 1, number).int(0, 15)]++;
  for (const count of buckets) expect(Math.abs(count - 100)).toBeLessThan(49); // five standard deviations
});

test("int computes word × range / 2^32 exactly, and limits the range to 2^32 integers", async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 1, max: 2 ** 32 }), (seed, range) => {
      const word = BigInt(scenario(seed).int(0, 2 ** 32 - 1));
      expect(scenario(seed).int(0, range - 1)).toBe(Number((word * BigInt(range)) >> 32n));
    }),
    { seed: 1, numRuns: 20 },
  );
  expect(() => scenario(1).int(0, 2 ** 32)).toThrow("can't generate a random integer from 0 to 4294967296");
  expect(() => scenario(1).int(1, 0)).toThrow("can't generate a random integer from 1 to 0");
});

test("int stays within its inclusive bounds", async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.integer(), fc.nat({ max: 1_000_000 }), (seed, low, width) => {
      const drawn = scenario(seed).int(low, low + width);
      expect(Number.isInteger(drawn) && drawn >= low && drawn <= low + width).toBe(true);
    }),
    { seed: 1, numRuns: 20 },
  );
  const stream = scenario(1);
  expect(new Set(Array.from({ length: 200 }, () => stream.int(3, 5)))).toEqual(new Set([3, 4, 5]));
});

test("chance is never true at 0, always true at a million, and roughly proportional in between", () => {
  const stream = scenario(3);
  const often = (ppm: number): number =>
    Array.from({ length: 10_000 }, () => stream.chance(ppm)).filter(Boolean).length;
  expect(often(0)).toBe(0);
  expect(often(ALL_PPM)).toBe(10_000);
  expect(Math.abs(often(100_000) - 1_000)).toBeLessThan(150); // five standard deviations
});

test("shuffle returns a permutation without changing its argument, and sample picks distinct items", async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.uniqueArray(fc.nat(), { maxLength: 30 }), fc.nat({ max: 30 }), (seed, items, count) => {
      const before = [...items];
      const shuffled = scenario(seed).shuffle(items);
      expect(items).toEqual(before);
      expect([...shuffled].sort()).toEqual([...items].sort());
      const sample = scenario(seed).sample(items, count);
      expect(sample).toHaveLength(Math.min(count, items.length));
      expect(new Set(sample).size).toBe(sample.length);
      expect(items).toEqual(expect.arrayContaining(sample));
    }),
    { seed: 1, numRuns: 20 },
  );
});

test("shuffle produces all six orders of three items", () => {
  const stream = scenario(5);
  const counts = new Map<string, number>();
  for (let i = 0; i < 6_000; i++) {
    const order = stream.shuffle(["a", "b", "c"]).join("");
    counts.set(order, (counts.get(order) ?? 0) + 1);
  }
  expect(counts.size).toBe(6);
  for (const count of counts.values()) expect(Math.abs(count - 1_000)).toBeLessThan(145);
});

test("pick can return any item, and can't pick from an empty list", () => {
  const stream = scenario(1);
  expect(new Set(Array.from({ length: 100 }, () => stream.pick(["x", "y", "z"]))).size).toBe(3);
  expect(() => stream.pick([])).toThrow("can't pick a random item from an empty list");
});

test("chance is true only if a draw from 0 to 999,999 is below the rate", () => {
  const at = scenario(1);
  const above = scenario(1);
  for (const drawn of draws(scenario(1))) expect([at.chance(drawn), above.chance(drawn + 1)]).toEqual([false, true]);
});

test("a range may hold a single integer", () => {
  expect(scenario(1).int(7, 7)).toBe(7);
});

test("shuffling n items takes n − 1 draws", () => {
  const stream = scenario(1);
  stream.shuffle([1, 2, 3]);
  expect(draws(stream, 3)).toEqual(draws(scenario(1)).slice(2));
});

test("a stream is the ChaCha8 output of its key, across blocks", () => {
  const stream = new Stream(new Int32Array(8), 0, 0, 0);
  const expected = new Uint32Array(chacha8(new Uint8Array(32), new Uint8Array(12), new Uint8Array(160)).buffer);
  expect(Array.from(expected, () => stream.int(0, 2 ** 32 - 1))).toEqual([...expected]);
});

test("a seed's streams and entropy are cached, but for at most 16 seeds", () => {
  const first = randomnessOf(1);
  expect(draws(first.stream("scenario"))).toEqual(draws(scenario(1)));
  expect(randomnessOf(1).entropy(0, 1)).toBe(first.entropy(0, 1));
  let seed = 1_000;
  const othersUntilEvicted = (): number => {
    const cached = randomnessOf(1);
    const from = seed;
    while (randomnessOf(1) === cached && seed < from + 20) randomnessOf(seed++);
    return seed - from;
  };
  // An eviction leaves two seeds in the cache: the newest one, and seed 1.
  othersUntilEvicted();
  expect(othersUntilEvicted()).toBe(15);
});

test("a percentage becomes a whole number of parts per million", () => {
  expect([0, 100 / 3, 50, 100].map(percent)).toEqual([0, 333_333, 500_000, ALL_PPM]);
});
