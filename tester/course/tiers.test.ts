import { parseSeed, parseSeeds, seedsFor, formatSeeds } from "./tiers";

test.each([
  ["quick", { kind: "tier", tier: "quick" }],
  ["grade", { kind: "tier", tier: "grade" }],
  ["50", { kind: "count", count: 50 }],
  ["7..9", { kind: "range", first: 7, last: 9 }],
])("the seed selection %s round-trips through parsing and formatting", (text, choice) => {
  expect(parseSeeds(text)).toEqual(choice);
  expect(formatSeeds(parseSeeds(text)!)).toBe(text);
});

test.each(["", "fast", "0", "9..7", "1..", "-3", "1.5", "1..99999999999999999", "0..9007199254740991"])(
  "%p isn't a valid seed selection",
  (text) => {
    expect(parseSeeds(text)).toBeUndefined();
  },
);

test("a tier's seeds start at the base, and the scenario sets their count", () => {
  expect(seedsFor({ kind: "tier", tier: "quick" }, 5, { quick: 3 })).toEqual([5, 6, 7]);
  expect(seedsFor({ kind: "tier", tier: "quick" }, 1, {})).toHaveLength(5);
  expect(seedsFor({ kind: "tier", tier: "grade" }, 1, {})).toHaveLength(20);
});

test("a range ignores the base", () => {
  expect(seedsFor({ kind: "range", first: 2, last: 4 }, 100, { quick: 9 })).toEqual([2, 3, 4]);
});

test("a seed must be a safe integer", () => {
  expect(parseSeed("9007199254740991")).toBe(9007199254740991);
  expect(parseSeed("9007199254740992")).toBeUndefined();
  expect(parseSeed("-1")).toBeUndefined();
});

test.each(["1", "1000000", "0..0", "5..1000004", "9007199254740991..9007199254740991"])(
  "%s is just within the limits",
  (text) => {
    expect(formatSeeds(parseSeeds(text)!)).toBe(text);
  },
);

test.each(["1000001", "5..1000005", "2..1", "9007199254740991..9007199254740992", "x1..2", "1..2x"])(
  "%s is just outside the limits",
  (text) => {
    expect(parseSeeds(text)).toBeUndefined();
  },
);

test("each tier has its own count, and a list of seeds replaces only the tiers", () => {
  const grade = { kind: "tier", tier: "grade" } as const;
  const seeds = [10, 9, 10, 11];
  expect(seedsFor(grade, 5, { quick: 1, grade: 2 })).toEqual([5, 6]);
  expect(seedsFor(grade, 5, { grade: 2, seeds })).toEqual([9, 10, 11]);
  expect(seedsFor({ kind: "count", count: 2 }, 5, { seeds })).toEqual([5, 6]);
});
