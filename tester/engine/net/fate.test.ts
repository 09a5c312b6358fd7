import { reliable, type NetworkProfile } from "./profile";
import { Randomness } from "../sim/random";
import { drawFate, type Fate } from "./fate";

const UNREACHABLE_MAX_US = 6_999_000;

function fates(profile: NetworkProfile, count: number): Fate[] {
  const randomness = new Randomness(1);
  return Array.from({ length: count }, (_, number) => fateIn(profile, randomness, 0, 1, number));
}

function fateIn(profile: NetworkProfile, randomness: Randomness, from: number, to: number, number: number): Fate {
  return drawFate(profile, UNREACHABLE_MAX_US, randomness.stream("fate", from, to, number));
}

const share = (all: readonly Fate[], has: (fate: Fate) => boolean): number => all.filter(has).length / all.length;

/** Wider than the range of any real profile. */
const WIDE_US = 2 ** 31 + 1;

/**
 * All faults are enabled, so every random value matters. The ranges are wide, so any shift in the random sequence is
 * detected.
 */
const rough: NetworkProfile = {
  name: "rough",
  minUs: 0,
  maxUs: WIDE_US,
  losePpm: 100_000,
  duplicatePpm: 500_000,
  duplicateWithinUs: WIDE_US,
  longPpm: 500_000,
  longUs: WIDE_US,
};

test("a message's fate is determined by the seed, link and message number", () => {
  const fate = fateIn(rough, new Randomness(1), 0, 1, 5);
  expect(fateIn(rough, new Randomness(1), 0, 1, 5)).toEqual(fate);
  for (const [seed, from, to, number] of [
    [2, 0, 1, 5],
    [1, 2, 1, 5],
    [1, 0, 2, 5],
    [1, 1, 0, 5],
    [1, 0, 1, 6],
  ]) {
    expect(fateIn(rough, new Randomness(seed), from, to, number)).not.toEqual(fate);
  }
});

test.each<[string, NetworkProfile, (keyof Fate)[]]>([
  ["loses more", { ...rough, losePpm: 300_000 }, ["delayUs", "unreachableUs"]],
  ["is slower", { ...rough, maxUs: 60_000 }, ["lost", "unreachableUs"]],
  ["delays otherwise", { ...rough, longPpm: 0, longUs: 0 }, ["lost", "unreachableUs"]],
  ["duplicates otherwise", { ...rough, duplicatePpm: 0, duplicateWithinUs: 0 }, ["lost", "delayUs", "unreachableUs"]],
  ["is reliable", reliable, ["unreachableUs"]],
])("a network that %s leaves the other random draws unchanged", (_, other, same) => {
  const before = fates(rough, 200);
  const after = fates(other, 200);
  const moved = before.filter((fate, i) => same.some((field) => fate[field] !== after[i][field]));
  expect(moved).toHaveLength(0);
});

test("undoing a loss doesn't change the delay or duplication of other messages", () => {
  const lossy = fates(rough, 100);
  const lossless = fates({ ...rough, losePpm: 0 }, 100);
  for (const [i, fate] of lossy.entries()) if (!fate.lost) expect(lossless[i]).toEqual(fate);
  expect(share(lossy, ({ lost }) => lost)).toBeGreaterThan(0);
});

test("each fault has its own rate", () => {
  const all = fates({ ...rough, maxUs: 0, longPpm: 300_000 }, 2_000);
  expect(share(all, ({ lost }) => lost)).toBeCloseTo(0.1, 1);
  expect(share(all, ({ delayUs }) => delayUs > 0)).toBeCloseTo(0.3, 1);
  expect(share(all, ({ copyDelayUs }) => copyDelayUs !== undefined)).toBeCloseTo(0.9 * 0.5, 1);
});

test.each<[string, Partial<NetworkProfile>, (fate: Fate) => number | undefined, number[]]>([
  ["the usual delay", { maxUs: 502, longUs: 9 }, ({ delayUs }) => delayUs, [500, 501, 502]],
  ["a long delay", { longPpm: 1_000_000, longUs: 2 }, ({ delayUs }) => delayUs, [500, 501, 502]],
  [
    "a duplicate's delay",
    { duplicatePpm: 1_000_000, duplicateWithinUs: 2 },
    ({ copyDelayUs }) => copyDelayUs,
    [501, 502],
  ],
  ["the wait for an unreachable server", {}, ({ unreachableUs }) => unreachableUs, [0, 1, 2]],
])("%s covers its whole range, and nothing else", (_, profile, of, expected) => {
  const rng = new Randomness(1).stream("fate", 0, 1, 0);
  const drawn = Array.from({ length: 50 }, () => of(drawFate({ ...reliable, maxUs: 500, ...profile }, 2, rng)));
  expect(new Set(drawn)).toEqual(new Set(expected));
});

test("a lost message is never duplicated", () => {
  expect(
    share(fates({ ...rough, losePpm: 500_000 }, 200), ({ lost, copyDelayUs }) => lost && copyDelayUs !== undefined),
  ).toBe(0);
});
