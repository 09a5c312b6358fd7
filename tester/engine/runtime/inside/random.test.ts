import { chacha8 } from "@noble/ciphers/chacha.js";
import { hexToBytes } from "@noble/hashes/utils.js";
import { Randomness, type Entropy } from "../../sim/random";
import { worthOf } from "../lone-server.fixture";

const entropyOf = (seed: number): Entropy => new Randomness(seed).entropy(0, 1);

const TEN = "Array.from({ length: 10 }, Math.random)";

test("the same seed gives the same random numbers, and a different seed doesn't", async () => {
  const drawn = await worthOf(TEN, { dice: entropyOf(7) });
  expect(await worthOf(TEN, { dice: entropyOf(7) })).toEqual(drawn);
  expect(await worthOf(TEN, { dice: entropyOf(8) })).not.toEqual(drawn);
});

test("a seed produces a fixed, known sequence", async () => {
  expect(await worthOf("Array.from({ length: 3 }, Math.random)", { dice: entropyOf(1) })).toMatchSnapshot();
});

test("random numbers are uniform over [0, 1), including the first numbers of neighboring seeds", async () => {
  const draws = (await worthOf("Array.from({ length: 10000 }, Math.random)")) as number[];
  expect(Math.min(...draws)).toBeGreaterThanOrEqual(0);
  expect(Math.max(...draws)).toBeLessThan(1);
  const tenths = Array.from({ length: 10 }, (_, i) => draws.filter((x) => Math.floor(x * 10) === i).length);
  for (const count of tenths) expect(Math.abs(count - 1000)).toBeLessThan(150);
  const firsts = await Promise.all([1, 2, 3, 4].map((seed) => worthOf("Math.random()", { dice: entropyOf(seed) })));
  expect(new Set(firsts.map((x) => Math.floor((x as number) * 100))).size).toBeGreaterThan(2);
});

test("randomUUID returns a new version 4 UUID each time", async () => {
  const [one, other] = (await worthOf("[crypto.randomUUID(), crypto.randomUUID()]")) as string[];
  expect(one).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
  expect(other).not.toBe(one);
});

test("getRandomValues fills integers and returns the array", async () => {
  const code = "(() => { const a = new Uint16Array(8); return [crypto.getRandomValues(a) === a, [...a]]; })()";
  const [same, values] = (await worthOf(code)) as [boolean, number[]];
  expect(same).toBe(true);
  expect(new Set(values).size).toBeGreaterThan(4);
  expect(Math.max(...values)).toBeGreaterThan(255);
});

test.each([
  ["new Float64Array(2)", "TypeError"],
  ["[1, 2]", "TypeError"],
  ["new Uint8Array(65537)", "QuotaExceededError"],
])("getRandomValues(%s) throws", async (array, name) => {
  const code = `(() => { try { crypto.getRandomValues(${array}); } catch (error) { return error.name; } })()`;
  expect(await worthOf(code)).toBe(name);
});

test("random numbers match ChaCha past the host's initial batch, even with patched built-ins", async () => {
  const dice = entropyOf(9);
  const patches =
    "for (const C of [Int32Array, Uint8Array, Uint32Array, Array]) for (const n of Object.getOwnPropertyNames(C.prototype)) { const d = Object.getOwnPropertyDescriptor(C.prototype, n); if (typeof d.value === 'function' && n !== 'constructor' && d.configurable) Object.defineProperty(C.prototype, n, { value() { throw 1; } }); }";
  const code = `(() => { const drawn = new Array(600); ${patches} for (let i = 0; i < 600; i++) drawn[i] = Math.random(); return drawn; })()`;
  const zeros = new Uint8Array(600 * 8);
  const words = new Uint32Array(chacha8(hexToBytes(dice.key), new Uint8Array(12), zeros).buffer);
  const expected = Array.from(
    { length: 600 },
    (_, i) => ((words[2 * i]! >>> 5) * 2 ** 26 + (words[2 * i + 1]! >>> 6)) / 2 ** 53,
  );
  expect(await worthOf(code, { dice })).toEqual(expected);
});
